# admit.sh UNIT: exits with @refused@ if the node has too little memory left for that container or VM. Stops nothing.
## MemoryBudget predicts this verdict. Whatever cannot be read lets the guest start.
# UNIT:NAME:MIB:UNIT-THAT-IT-YIELDS-TO, the most important first
guests=@guests@
reserve=@reserve@ largest=@largestReserve@ overcommit=@overcommit@ refused=@refused@

total=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo) dom0=0
xen=$(@xen@)
case $xen in *'dom0 fixed'*) dom0=$total ;; esac
[ -z "$xen" ] || total=$(printf '%s\n' "$xen" | sed -n 's/^host-memory //p') overcommit=0
[ -n "$total" ] || exit 0
[ -n "$reserve" ] || reserve=$((total / 10 < largest ? total / 10 : largest))
left=$((total - (reserve > dom0 ? reserve : dom0) + overcommit))

# a paragraph for each unit, in the order of the arguments (systemctl-show.c, verb_show)
units=''
for guest in $guests; do units="$units ${guest%%:*}"; done
# shellcheck disable=SC2086
states=$(timeout 20 systemctl show --property=SubState,Job -- $units) || exit 0

ahead='' needed=''
for guest in $guests; do
  unit=${guest%%:*} first=${guest##*:} name=${guest#*:} size=${guest%:*} state='' job=''
  name=${name%%:*} size=${size##*:}
  while IFS='=' read -r key value && [ -n "$key" ]; do
    case $key in SubState) state=$value ;; Job) job=$value ;; esac
  done
  if [ "$unit" = "$1" ]; then
    # after a live migration the VM is here already, and a refusal would run ExecStopPost= (systemd.service(5))
    [ ! -e "/run/libvirt/qemu/$name.pid" ] || exit 0
    needed=$size
    continue
  fi
  [ -z "$first" ] || case $(systemctl is-active -- "$first") in active | activating) continue ;; esac
  case $state in
    # a target queues the jobs of all its units at once, so the order in which they get here does not matter
    '' | dead | failed | condition) [ -n "$needed" ] || [ -z "$job" ] || [ -e "@markers@$name" ] || ahead="$ahead $size" ;;
    *) left=$((left - size)) ;;
  esac
done <<END
$states
END

for size in $ahead; do [ "$size" -gt "$left" ] || left=$((left - size)); done
[ -n "$needed" ] && [ "$needed" -gt "$left" ] || exit 0
echo "$1 stays off: it needs $needed MiB of memory, and $((left > 0 ? left : 0)) MiB are left"
exit "$refused"

## The rehearsal of one layer, installed on its nodes.
# sh LAYER.sh run|clean|report|remove
# Starts the layer on a snapshot of the standby's replica, in isolation. It gives way to everything else on the node.
# A record begins with a line for its time. Of the records "passed", "failed" and "inconclusive", each outranks those before it.
# The file "missed" counts the scheduled rehearsals since the last verdict.
set -u
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LVM_SUPPRESS_FD_WARNINGS=1
layer=@layer@ resource=@resource@ records=@records@ lock=@lock@ limit=@limit@
tag=cairn-rehearsal run=/run/cairn/rehearsal/$layer own_lock=${lock%/*}/rehearsal-$layer stopped=''
# has the snapshot's name for as long as that may exist, also across a power cut
marker=$records.snapshot

write() { printf '%s\n' "$2" > "$1.new" && sync -- "$1.new" && mv -- "$1.new" "$1" && sync -- "${1%/*}"; } # FILE TEXT
record() { write "$records.$1" "$(date +%s)
$2"; }

# LVM must not scan DRBD devices, whose I/O may be suspended. Nor may it be killed, since it suspends the replica's volume.
# Each change would leave a file in /etc/lvm/archive for 30 days (lvm.conf(5), backup/retain_days).
lvm_run() {
  own=$(lvmconfig devices/filter 2> /dev/null) || own=
  own=${own#filter=} own=${own#'['} own=${own%']'}
  tool=$1
  shift
  "$tool" --config "devices { filter = [ \"r|^/dev/drbd|\"${own:+, $own} ] } backup { archive = 0 }" "$@" 8>&- 9>&-
}

# Sets $state to the last Cairn command, and to the connection, roles and disk states of all resources. It starts no process.
observe() {
  state=''
  [ ! -s "$lock.holder" ] || read -r state < "$lock.holder"
  while read -r number connection roles disks _; do
    case $connection in cs:*) state="$state, $number $connection $roles $disks" ;; esac
  done < /proc/drbd
}

is_undisturbed() {
  observe
  why='a Cairn command began, or the state of a DRBD resource changed'
  [ -z "$stopped" ] || why='it was stopped'
  [ "$state" = "$admitted" ] && [ -z "$stopped" ]
}

admit() {
  observe
  admitted=$state
  why="$resource is not an up-to-date secondary with a connected primary"
  case $state in *", $(drbdadm sh-minor "$resource"): cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate"*) ;; *) return 1 ;; esac
  why="$layer is stopped or paused"
  [ ! -e @stateMarker@ ] || return 1
  why='a Cairn command was running'
  flock --wait 3 "$lock" true
}

# Sizes are in MiB. Both the replica and the copy write to a thin pool, and a full pool would fail the replica.
# A thick snapshot that overflows loses only itself; it leaves half of the free space to the pools and backups.
take_snapshot() {
  disk=$(drbdadm sh-ll-dev "$resource")
  why="LVM does not show $disk"
  IFS='|' read -r group volume size free pool << END
$(lvm_run lvs --noheadings --separator '|' --units m --nosuffix --options vg_name,lv_name,lv_size,vg_free,pool_lv -- "$disk" | tr -d ' ')
END
  [ -n "$volume" ] || return 1
  size=${size%.*} free=${free%.*} snapshot=$group/$tag-$layer
  if [ -n "$pool" ]; then
    free=$(lvm_run lvs --noheadings --units m --nosuffix --options lv_size,data_percent,metadata_percent -- "$group/$pool" |
      awk '{ printf "%.0f", NF == 3 && $3 < 70 ? $1 * (100 - $2) / 100 : 0 }')
    why="the thin pool $pool needs $((2 * size)) MiB free, and less than 70 % of its metadata used"
    [ "${free:-0}" -ge $((2 * size)) ] || return 1
    set -- --setactivationskip n
  else
    why="the volume group $group needs $((size / 5)) MiB free"
    [ "$free" -ge $((size / 5)) ] || return 1
    set -- --monitor n --size "$((free / 2 < size ? free / 2 : size))m"
  fi
  why="$marker cannot be written"
  write "$marker" "$snapshot" && is_undisturbed || return 1
  why=$(lvm_run lvcreate --quiet --quiet --snapshot "$@" --addtag $tag --name "${snapshot#*/}" -- "$group/$volume" 2>&1)
}

# In a mount namespace of its own.
start_copy() {
  copy=$(readlink -f -- "/dev/$(cat "$marker")") mount=@mountPoint@
  if [ -n "$mount" ]; then
    mkdir -p -- "$run.copy$mount"
    mount -t @type@ -o @options@ -- "$copy" "$run.copy$mount" || exit 1
    copy=$run.copy
  fi
  exec @start@
}

oom_kills() { grep '^oom_kill ' /proc/vmstat; }

# Sets $verdict and $why.
try_copy() {
  kills=$(oom_kills) begun=$(date +%s) waited=0
  setsid unshare --mount --propagation slave -- sh "$0" copy > "$run.out" 2>&1 < /dev/null 8>&- 9>&- &
  trial=$!
  echo $trial > "$run.pid"
  while kill -0 $trial 2> /dev/null; do
    is_undisturbed || { kill -TERM -$trial; return; }
    [ $waited -lt "$limit" ] || { kill -TERM -$trial; why="the copy was still starting, or being checked, after $waited s"; return; }
    waited=$((waited + 1)); sleep 1
  done
  wait $trial
  status=$? took=$(($(date +%s) - begun))
  is_undisturbed || return
  # "I" is an invalid snapshot (lvs(8), lv_attr)
  if lvm_run lvs --noheadings --options lv_attr -- "$snapshot" | grep -q '^ *....I'; then why='the snapshot overflowed'; return; fi
  why=$(tail -n 20 "$run.out" | cut -c 1-300)
  case $status in
    0) verdict=passed why=${why:-$took} ;;
    75) ;;
    *) if [ "$kills" = "$(oom_kills)" ]; then verdict=failed; else why='the copy ran out of memory'; fi ;;
  esac
}

clean() {
  # shellcheck disable=SC2034 # for some engines
  [ ! -e "$run.pid" ] || { read -r pid < "$run.pid"; @kill@; } > /dev/null 2>&1 8>&- 9>&-
  rm -f -- "$run.pid" "$run.out"
  [ -e "$marker" ] || return 0
  read -r snapshot < "$marker"
  # the container's mounts and udev keep the device open for a moment
  for _ in $(seq 30); do
    left=$(lvm_run lvs --noheadings --options lv_name --select "lv_name=${snapshot#*/} && lv_tags={$tag}" -- "${snapshot%/*}") || return
    [ -n "$left" ] || { rm -- "$marker"; return; }
    lvm_run lvremove --quiet --yes -- "$snapshot" || sleep 1
  done
  return 1
}

attempt() {
  verdict=inconclusive why='the snapshot of the last rehearsal cannot be removed'
  clean && admit && take_snapshot && is_undisturbed && try_copy
  clean
}

rehearse() {
  trap 'stopped=yes' TERM
  # $TRIGGER_UNIT is unset for a start by hand (systemd.exec(5))
  scheduled=${TRIGGER_UNIT:+yes}
  if [ -n "$scheduled" ] && { [ -e @stateMarker@ ] || systemctl --quiet is-active -- @primaryUnit@; }; then
    rm -f -- "$records.missed"
    return
  fi
  record inconclusive 'it was interrupted' || return
  # one at a time, or each would count on the same memory and space
  exec 9> "${lock%/*}/rehearsal"
  until flock --wait 2 9; do [ -z "$stopped" ] || return 0; done
  attempt
  # nobody watches a scheduled rehearsal, so a failure is confirmed before it alerts
  [ "$verdict:$scheduled" != failed:yes ] || attempt
  printf '%s: %s\n' "$verdict" "$why"
  record "$verdict" "$why" || return
  case $verdict:$scheduled in
    passed:*) rm -f -- "$records.inconclusive" "$records.missed" "$records.failed" ;;
    failed:*) rm -f -- "$records.inconclusive" "$records.missed" ;;
    *:yes) missed=$(cat "$records.missed" 2> /dev/null); write "$records.missed" $((${missed:-0} + 1)) ;;
  esac
}

report() {
  for kind in passed failed inconclusive missed; do [ ! -e "$records.$kind" ] || sed "s/^/$kind /" "$records.$kind"; done
  # shellcheck disable=SC3013 # -nt is in POSIX since 2024, and in dash
  [ ! /var/lib/dpkg/status -nt "$records.passed" ] || echo 'packages changed'
  if [ -e "$own_lock" ] && ! flock --nonblock "$own_lock" true; then echo 'running yes'
  elif [ -e "$marker" ]; then sed 's/^/snapshot /' "$marker"; fi
}

alone() {
  install -d -m 700 "${lock%/*}" "${run%/*}" "${records%/*}" && exec 8> "$own_lock" && flock 8
}

remove() {
  set -- @units@
  # 5: there is no such unit (systemctl(1), "Exit status")
  for unit; do systemctl stop -- "$unit" || [ $? = 5 ] || return; done
  alone && clean || return
  for unit; do rm -f -- "/etc/systemd/system/$unit" /etc/systemd/system/*.wants/"$unit"; done
  rm -f -- "$records".* && systemctl daemon-reload && rm -- "$0"
}

case ${1-} in
  run) alone && rehearse ;;
  copy) start_copy ;;
  clean) alone && clean ;;
  report) report ;;
  remove) remove ;;
  *) exit 2 ;;
esac

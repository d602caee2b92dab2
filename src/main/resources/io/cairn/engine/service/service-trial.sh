## The restore test and the rehearsal of a service, installed on the nodes.
# unshare --mount --net --propagation slave -- sh service-trial.sh UNIT FOLDER PLACE TEST [CHECK SECONDS ADDRESSES]
# Runs the service UNIT until TEST succeeds, with FOLDER/PLACE mounted at its mount point PLACE; then stops it.
# It runs in a container on an overlay of the node's files, whose writes are discarded. Only the dependencies of UNIT
# start there, and every address is routed to loopback (ip-route(8), local).
# A rehearsal has only the ADDRESSES, runs CHECK too, and prints the seconds that the start took. It exits with 75 if the
# service is still starting after SECONDS.
set -eu
export LC_ALL=C
unit=$1 from=$2 place=$3 ready=$4 check=${5-} limit=${6:-900} addresses=${7-}
run=/run/cairn/trial
ip link set lo up
# with its prefix, an address on loopback would make the whole subnet local
for address in $addresses; do ip address replace "${address%/*}" dev lo; done
if [ -z "$check" ]; then
  ip -4 route add local default dev lo
  ip -6 route add local default dev lo 2> /dev/null || true
fi
mkdir -p "$run"
mount -t tmpfs -o mode=0755,size=25% cairn "$run"
number=0
for part in / /usr /var /opt; do
  mountpoint --quiet -- "$part" || continue
  # an overlay on a layer would keep its device open, and so prevent a failover
  ! grep -q -s '^# Managed by Cairn' "/etc/systemd/system$part.mount" || continue
  number=$((number + 1))
  mkdir -p "$run/$number/new" "$run/$number/work" "$run/root$part"
  mount -t overlay -o "lowerdir=$part,upperdir=$run/$number/new,workdir=$run/$number/work" cairn "$run/root$part"
done
cd "$run/root"
units=etc/systemd/system
# a rehearsal keeps the guards and the time limit of a real start
[ -z "$check" ] || sed -n -E '/^(.Service.$|ExecStartPre=|TimeoutStartSec=)/p' "$units/$unit.d/cairn.conf" > "$units/$unit.d/cairn-trial.conf"
rm -r -f -- $units/*.target.wants "$units/$unit.d/cairn.conf" $units/*.d/cairn-state-*.conf etc/fstab etc/crypttab var/log/journal
# RequiresMountsFor= would start the layers below the real mount
rm -f -- "$units/$(systemd-escape --path --suffix=mount -- "$place")"
mkdir -p ".$place"
mount --bind "$from$place" ".$place"
printf '%s\n' "$ready" > cairn-ready
if [ -n "$check" ]; then
  printf '%s\n' "$check" > cairn-check
  # PostgreSQL's own adjustment would protect the copy at the expense of the node's workloads
  mkdir -p $units/service.d
  printf '[Service]\nOOMScoreAdjust=1000\n' > $units/service.d/zz-cairn-trial.conf
fi
# An umbrella unit is active whatever its members do. Those that run on the node must also run with the backup. On a
# standby none runs, and those of PostgreSQL count, which are members only if they are to start (postgresql-generator).
for member in $(@members@); do
  case ${check:+standby}:$member in standby:postgresql@*) ;; *)
    [ "$(systemctl show --property=MainPID --value -- "$unit")" = 0 ] && systemctl --quiet is-active -- "$member" || continue ;;
  esac
  printf '%s\n' "$member"
done > cairn-members
cat > cairn-trial <<'END'
export LC_ALL=C
unit=$1 units="$1 $(cat /cairn-members)" begun=$2
members_work() {
  @membersWork@
}
is_up() {
  recovering=''
  for each in $units; do
    systemctl --quiet is-active -- "$each" || return 1
    # this unit is active during a long recovery, which may yet fail (postgresql-common, postgresql@.service)
    case $each in postgresql@*)
      ! pg_isready --cluster "$(echo "${each#*@}" | sed 's,-,/,; s,[.]service$,,')" 2> /dev/null | grep -q rejecting || { recovering=yes; return 1; } ;;
    esac
  done
  members_work && sh /cairn-ready > /dev/null 2>&1
}
# A Type=simple unit is active before it has read its data, and each restart has a new ID (systemd.exec(5), $INVOCATION_ID).
waited=0 steady=0 before=''
while :; do
  ids=$(systemctl show --property=InvocationID --value -- $units)
  if is_up && [ "$ids" = "$before" ]; then steady=$((steady + 1)); else steady=0; fi
  [ $steady -gt 1 ] || took=$(($(date +%s) - begun))
  [ $steady -lt 3 ] || break
  before=$ids
  # a rehearsal waits for a recovery until the container's time is up
  [ -z "$recovering" ] || [ ! -e /cairn-check ] || waited=0
  if [ $steady = 0 ] && { [ $waited -ge $3 ] || systemctl --quiet is-failed -- $units; }; then
    # the journal may quote a service's secret file
    if grep -q -s '^secret ' /var/lib/cairn/service-files; then echo 'the log is not shown, because a service has secret files'
    elif [ -e /cairn-check ]; then journalctl --sync; journalctl --quiet --lines=15 --output=cat $(printf ' --unit=%s' $units)
    else journalctl --quiet --priority=warning --lines=2 --output=cat; fi
    [ ! -e /cairn-check ] || ! systemctl show --property=Result --value -- $units | grep -q -x timeout || exit 75
    exit 1
  fi
  waited=$((waited + 1)); sleep 2
done
[ ! -e /cairn-check ] || { HOME=/root sh /cairn-check && echo $took > /cairn-took; }
END
cat > $units/cairn-trial.service <<END
[Unit]
Wants=$unit
After=$unit
SuccessAction=exit-force
FailureAction=exit-force
[Service]
Type=oneshot
ExecStart=/bin/sh /cairn-trial $unit $(date +%s) $((limit / 6))
StandardOutput=file:/cairn-said
END
# leave memory for the production workloads
memory=$(awk '$1 == "MemAvailable:" { printf "%d", $2 * 768 }' /proc/meminfo)
status=0
timeout --foreground --kill-after=30 "$limit" systemd-nspawn --quiet --register=no --boot --directory="$run/root" --machine="cairn-trial-$$" \
  --hostname="$(uname -n)" --kill-signal=SIGKILL --link-journal=no --resolv-conf=off --timezone=off --property="MemoryMax=$memory" \
  -- --unit=cairn-trial.service > "$run/log" 2>&1 < /dev/null || status=$?
# the container exits with the status of its unit (systemd.unit(5), FailureActionExitStatus=)
case ${check:+rehearsal}:$status in
  :0) exit 0 ;;
  rehearsal:0) exec cat cairn-took ;;
  rehearsal:124) echo "the copy was still starting after $limit s" >&2; exit 75 ;;
esac
if [ -e cairn-said ]; then cat cairn-said; else tail -n 2 "$run/log"; fi >&2
[ -n "$check" ] || { echo "$unit does not work with its backup" >&2; exit 1; }
[ $status != 75 ] || exit 75
echo "the copy of $unit does not work" >&2
exit 1

## The restore test of a service, installed on the nodes.
# unshare --mount --net --propagation slave -- sh service-trial.sh UNIT FOLDER PLACE TEST
# Runs the service UNIT until TEST succeeds, with FOLDER/PLACE mounted at its mount point PLACE; then stops it.
# It runs in a container on an overlay of the node's files, whose writes are discarded. Only the dependencies of UNIT
# start there, and every address is routed to loopback (ip-route(8), local).
set -eu
export LC_ALL=C
unit=$1 from=$2 place=$3 ready=$4
run=/run/cairn/trial
ip link set lo up
ip -4 route add local default dev lo
ip -6 route add local default dev lo 2> /dev/null || true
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
rm -r -f -- $units/*.target.wants "$units/$unit.d/cairn.conf" $units/*.d/cairn-state-*.conf etc/fstab etc/crypttab var/log/journal
# RequiresMountsFor= would start the layers below the real mount
rm -f -- "$units/$(systemd-escape --path --suffix=mount -- "$place")"
mkdir -p ".$place"
mount --bind "$from$place" ".$place"
printf '%s\n' "$ready" > cairn-ready
# An umbrella unit is active whatever its members do. Those that run on the node must also run with the backup.
for member in $(@members@); do
  [ "$(systemctl show --property=MainPID --value -- "$unit")" != 0 ] || ! systemctl --quiet is-active -- "$member" || printf '%s\n' "$member"
done > cairn-members
cat > cairn-trial <<'END'
export LC_ALL=C
unit=$1 units="$1 $(cat /cairn-members)"
members_work() {
  @membersWork@
}
is_up() {
  for each in $units; do
    systemctl --quiet is-active -- "$each" || return 1
    # this unit is active during a long recovery, which may yet fail (postgresql-common, postgresql@.service)
    case $each in postgresql@*)
      ! pg_isready --cluster "$(echo "${each#*@}" | sed 's,-,/,; s,[.]service$,,')" 2> /dev/null | grep -q rejecting || return 1 ;;
    esac
  done
  members_work && sh /cairn-ready > /dev/null 2>&1
}
# A Type=simple unit is active before it has read its data, and each restart has a new ID (systemd.exec(5), $INVOCATION_ID).
waited=0 steady=0 before=''
while :; do
  ids=$(systemctl show --property=InvocationID --value -- $units)
  if is_up && [ "$ids" = "$before" ]; then steady=$((steady + 1)); else steady=0; fi
  [ $steady -lt 3 ] || exit 0
  before=$ids
  if [ $steady = 0 ] && { [ $waited -ge 150 ] || systemctl --quiet is-failed -- $units; }; then
    # the journal may quote a service's secret file
    grep -q -s '^secret ' /var/lib/cairn/service-files || journalctl --quiet --priority=warning --lines=2 --output=cat
    exit 1
  fi
  waited=$((waited + 1)); sleep 2
done
END
cat > $units/cairn-trial.service <<END
[Unit]
Wants=$unit
After=$unit
SuccessAction=exit-force
FailureAction=exit-force
[Service]
Type=oneshot
ExecStart=/bin/sh /cairn-trial $unit
StandardOutput=file:/cairn-said
END
# leave memory for the production workloads
memory=$(awk '$1 == "MemAvailable:" { printf "%d", $2 * 768 }' /proc/meminfo)
timeout --kill-after=30 900 systemd-nspawn --quiet --register=no --boot --directory="$run/root" --machine="cairn-trial-$$" \
  --hostname="$(uname -n)" --kill-signal=SIGKILL --link-journal=no --resolv-conf=off --timezone=off --property="MemoryMax=$memory" \
  -- --unit=cairn-trial.service > "$run/log" 2>&1 < /dev/null || {
  [ -e cairn-said ] || tail -n 2 "$run/log" >&2
  [ ! -e cairn-said ] || cat cairn-said >&2
  echo "$unit does not work with its backup" >&2
  exit 1
}

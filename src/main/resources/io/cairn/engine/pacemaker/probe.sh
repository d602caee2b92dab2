# Probe: the state of Corosync, Pacemaker, qdevice and SBD on a node; one fact on each line.
## Inputs: active enabled
# policy PID_FILE: the scheduling policy of that process (proc_pid_stat(5), field 41)
policy() { read -r pid < "$1" && cut -d ' ' -f 41 "/proc/$pid/stat"; } 2> /dev/null
for service in corosync.service pacemaker.service corosync-qdevice.service sbd.service; do
  unit "$service"
  printf '%s %s\n%s %s\n' "$service" "$active" "$service" "$enabled"
  [ ! -c "/etc/systemd/system/$service" ] || echo "$service masked"
  for link in /etc/systemd/system/corosync.service.wants /etc/systemd/system/corosync.service.requires; do
    [ ! -L "$link/$service" ] || echo "$service follows"
  done
  case $service:$active in
    corosync.service:active)
      corosync-cfgtool -s 2> /dev/null |
        awk '$1 == "addr" { here = $3 } $1 == "nodeid:" && $3 == "disconnected" { print "link-down", $2 + 0, here }' ;;
    corosync-qdevice.service:active)
      corosync-qdevice-tool -s 2> /dev/null | sed -n 's/^State:[[:space:]]*/witness /p'
      # 0 is SCHED_OTHER; Corosync has it too if the kernel refuses real-time scheduling
      ## the PID files: corosync-qdevice(8), lock_file; corosync(8), -l
      [ "$(policy /run/corosync-qdevice/corosync-qdevice.pid)" != 0 ] ||
        [ "$(policy /run/corosync.pid)" = 0 ] || echo 'qdevice outranked' ;;
    sbd.service:active) ! read -r name < /sys/class/watchdog/watchdog0/identity || echo "watchdog $name" ;;
  esac
done
if [ -e /run/cairn/pacemaker/member ] && grep -qs '^witness_port=' /usr/local/lib/cairn/cluster.sh; then
  # shellcheck source=/dev/null
  (. /usr/local/lib/cairn/replica.sh && has_kept_witness) 2> /dev/null || echo 'witness unconfirmed'
fi
[ ! -s /etc/corosync/authkey ] || printf 'key %.12s\n' "$(sha256sum < /etc/corosync/authkey)"
[ ! -s /etc/corosync/qdevice/net/nssdb/cairn-ca ] || printf 'ca %.12s\n' "$(sha256sum < /etc/corosync/qdevice/net/nssdb/cairn-ca)"
[ ! -e /etc/systemd/system/corosync.service.d/cairn-watchdog.conf ] || echo 'sbd of cairn'
[ ! -e /var/lib/cairn/pacemaker/decides ] || echo decides
for board in /var/lib/cairn/pacemaker/board-*.sh; do
  [ ! -e "$board" ] || { board=${board##*/board-}; echo "board ${board%.sh}"; }
done
for failure in /var/lib/cairn/pacemaker/start-failed-*; do
  [ ! -e "$failure" ] || { read -r reason < "$failure"; echo "start-failed ${failure##*/start-failed-} $reason"; }
done

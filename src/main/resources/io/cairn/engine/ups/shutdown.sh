## Run by upsmon on all nodes at about the same time. The order is that of 'cairn shutdown'.
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
others=@others@

# Each wait ends at five minutes from the start: another node may have missed the signal.
IFS=. read -r start _ < /proc/uptime
wait_while() {
  while IFS=. read -r now _ < /proc/uptime; [ $((now - start)) -lt 300 ] && "$1"; do sleep 1; done
}

# "crmd" is the process group of Pacemaker's controllers. Without this node's vote, SBD could reset a peer that has one.
is_peer_active() {
  grep -q -s ' ro:[A-Za-z]*/Primary ' /proc/drbd || timeout 10 corosync-cpgtool 2> /dev/null | grep -q '^crmd'
}

is_other_node_up() {
  for host in $others; do
    ! ping -q -n -c 1 -w 3 "$host" > /dev/null 2>&1 || return 0
  done
  return 1
}

# On battery, upsmon 2.8.1 gives up after a single failed poll (upsmon.c, is_ups_critical).
for _ in 1 2 3 4 5; do
  case $(timeout 3 upsc @ups@ ups.status 2> /dev/null) in
    '' | WAIT) sleep 3 ;;
    *FSD* | *LB*) break ;;
    *) echo 'the battery is not low'; exec systemctl restart --no-block nut-monitor.service ;;
  esac
done

echo 'the battery is low, or unknown: stopping all layers'
if systemctl --quiet is-active pacemaker.service; then
  # two of upsmon's polls, so that the standby is leaving, and takes nothing over
  ! grep -q -s ' ro:Primary/' /proc/drbd || sleep 5
  timeout 300 systemctl stop pacemaker.service
fi
set -- @units@
[ $# = 0 ] || timeout 300 systemctl stop -- "$@"
wait_while is_peer_active
# upsmon waits only until the other nodes begin their shutdown (upsmon.c, sync_secondaries)
wait_while is_other_node_up
echo 'powering off'
# on the node with the cable, NUT's hook in systemd's system-shutdown directory then has the UPS cycle its outlets
systemctl poweroff

reaches() (
while read -r peer; do
  tries=0
  until ping -q -c 1 -W 2 "$peer" > /dev/null 2>&1; do
    tries=$((tries + 1))
    [ "$tries" -lt 10 ] || { echo "$peer does not answer any more"; exit 1; }
    sleep 1
  done
done < /var/lib/cairn/network/answered
)
active=/sys/class/net/bond0/bonding/active_slave
first=$(cat "$active")
set -- eth1 eth2
for member; do
  [ "$member" != "$first" ] || continue
  seconds=0
  until grep -q -s -x up "/sys/class/net/$member/bonding_slave/mii_status"; do
    seconds=$((seconds + 1))
    [ "$seconds" -le 10 ] || continue 2
    sleep 1
  done
  systemctl restart -- cairn-network-undo.timer
  echo 'failed' > /var/lib/cairn/network/result
  echo "$member" > "$active"
  status=0
  silent=$(reaches) || status=$?
  echo "$first" > "$active" || true
  if [ "$status" != 0 ]; then
    echo "bond0 does not work over its member $member: $silent" >&2
    echo 'All members must lead to one network. For direct cables between two nodes, use the mode 802.3ad.' >&2
    exit 1
  fi
  echo 'done' > /var/lib/cairn/network/result
done

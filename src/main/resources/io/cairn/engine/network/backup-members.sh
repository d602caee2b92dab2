## Tests each backup member of a new bond; see BackupMembers.
# shellcheck disable=SC2170
reaches() (
@tests@
)
active=/sys/class/net/@bond@/bonding/active_slave
first=$(cat "$active")
set -- @members@
for member; do
  [ "$member" != "$first" ] || continue
  seconds=0
  until grep -q -s -x up "/sys/class/net/$member/bonding_slave/mii_status"; do
    seconds=$((seconds + 1))
    [ "$seconds" -le @seconds@ ] || continue 2
    sleep 1
  done
  systemctl restart -- @timer@
  echo 'failed' > @result@
  echo "$member" > "$active"
  status=0
  silent=$(reaches) || status=$?
  echo "$first" > "$active" || true
  if [ "$status" != 0 ]; then
    echo "@bond@ does not work over its member $member: $silent" >&2
    echo 'All members must lead to one network. For direct cables between two nodes, use the mode 802.3ad.' >&2
    exit 1
  fi
  echo 'done' > @result@
done

home=@home@ space=@namespace@
systemctl stop -- @back@.timer 2> /dev/null || true
systemctl disable --quiet --now -- @unit@ 2> /dev/null || true
## The kernel deletes a VXLAN together with its lower device (vxlan_core.c, vxlan_handle_lowerdev_unregister).
if ip -netns "$space" link show dev cairn-wg > /dev/null 2>&1; then ip -netns "$space" link delete dev cairn-wg; fi
[ ! -e "/run/netns/$space" ] || ip netns delete "$space"
{ sed -n 's/^subnet=//p' "$home/up" "$home/tried" 2> /dev/null || true; } | while read -r subnet; do
  ip route delete unreachable "$subnet" metric 65535 2> /dev/null || true
done
rm -f -- @unitFile@
rm -r -- "$home"

## Installed on the nodes. It changes only what differs, so that connections and floating IPs survive it.
set -eu
address=@address@
subnet=@subnet@
device=@device@ space=@namespace@ home=@home@ mac=@mac@
# node, address, MAC address, endpoint
peers=@peers@

if ip link show dev "$device" > /dev/null 2>&1 && ! ip link show dev "$device" | grep -q -F "link/ether $mac "; then
  echo "$device exists, and is not this tunnel" >&2
  exit 1
fi

# While the interface is down, its packets must not take the default route.
## systemd-networkd removes foreign routes, except the kernel's (networkd-route.c).
ip route replace unreachable "$subnet" metric 65535 proto kernel

# Both kinds of interface keep their UDP socket in the namespace from which they were created: WireGuard's is
# outside, and VXLAN's is in a namespace whose only way in or out is WireGuard.
## wireguard.com/netns; drivers/net/wireguard/device.c, creating_net; drivers/net/vxlan/vxlan_core.c, vxlan->net
ip netns exec "$space" true 2> /dev/null || { ip netns delete "$space" 2> /dev/null || true; ip netns add "$space"; }
ip -netns "$space" link show dev cairn-wg > /dev/null 2>&1 || ip link add name cairn-wg netns "$space" type wireguard

ip -netns "$space" address replace "$address" dev cairn-wg
ip -netns "$space" link set dev cairn-wg mtu @outerMtu@

ip link show dev "$device" > /dev/null 2>&1 ||
  ip -netns "$space" link add name "$device" address "$mac" netns $$ type vxlan id 1 dstport 4789 dev cairn-wg nolearning
echo "$peers" | while read -r node inside theirs _; do
  [ -n "$node" ] || continue
  bridge fdb replace "$theirs" dev "$device" dst "$inside"
  # broadcasts go to every peer
  bridge fdb append 00:00:00:00:00:00 dev "$device" dst "$inside"
done
ip address replace "$address" dev "$device"
ip link set dev "$device" mtu @mtu@ up

# Last: without the key or the port, DRBD still needs the interface for its floating IP.
key=$(cat "$home/key")
{
  printf '[Interface]\nPrivateKey = %s\nListenPort = %s\n' "$key" @port@
  echo "$peers" | while read -r node inside _ endpoint; do
    [ -f "$home/peers/$node" ] || continue
    printf '[Peer]\nPublicKey = %s\nAllowedIPs = %s/32\nEndpoint = %s\nPersistentKeepalive = 25\n' \
      "$(cat "$home/peers/$node")" "$inside" "$endpoint"
  done
} | ip netns exec "$space" wg syncconf cairn-wg /dev/stdin
ip -netns "$space" link set dev cairn-wg up

## Prints no private key: 'wg show' has it only in 'dump' and 'private-key'.
## Inputs: enabled
device=@device@ home=@home@
[ ! -s "$home/key" ] || echo "key $(wg pubkey < "$home/key")"
for each in "$home"/peers/*; do
  [ ! -f "$each" ] || echo "stored ${each##*/} $(cat "$each")"
done
sed -n 's/^address=/built /p' "$home/up" "$home/tried" 2> /dev/null
[ ! -e "$home/tried" ] || echo unconfirmed
unit @unit@
echo "unit $enabled"
ip -oneline link show dev "$device" 2> /dev/null | sed 's/^/link /'
ip -oneline -4 address show dev "$device" 2> /dev/null | awk '{ print "address", $4 }'
[ -z "$(ip route show type unreachable exact @subnet@ 2> /dev/null)" ] || echo sealed
ip -netns @namespace@ -oneline link show dev cairn-wg up 2> /dev/null | sed 's/.*/running/'
ip netns exec @namespace@ wg show cairn-wg public-key 2> /dev/null | sed 's/^/using /'
ip netns exec @namespace@ wg show cairn-wg allowed-ips 2> /dev/null | awk '{ print "loaded", $1, $2 }'
## With -w, ping(8) sends until it has one reply, so a lost packet is no outage.
(
  set -- @addresses@
  for each; do
    { ! ping -n -q -c 1 -i 0.3 -w 2 -I "$device" "$each" > /dev/null 2>&1 || echo "answers $each"; } &
  done
  wait
)

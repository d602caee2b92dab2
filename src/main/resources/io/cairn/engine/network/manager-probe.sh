## Prints the manager of each interface, failed network services, and rules that drop bridged frames.
# shellcheck disable=SC2043 # the parameter is a list
## Inputs: active result (unit-state.sh sets active and result)
if [ -e /run/systemd/netif/state ] && systemctl --quiet is-active systemd-networkd.service; then
  for file in /run/systemd/netif/links/*; do
    [ -f "$file" ] || continue
    printf 'networkd %s %s\n' "${file##*/}" "$(sed -n 's/^ADMIN_STATE=//p' "$file")"
    sed -n "s/^NETWORK_FILE=/networkd-file ${file##*/} /p" "$file"
  done
fi
if [ -d /run/NetworkManager ] && systemctl --quiet is-active NetworkManager.service; then
  nmcli --terse --fields DEVICE,STATE device | sed 's/^\([^:]*\):/manager \1 /'
fi
for service in @services@; do
  unit "$service"
  [ "$active" != failed ] || printf 'failed %s %s\n' "$service" "$result"
done
handed=0
{ read -r handed < /proc/sys/net/bridge/bridge-nf-call-iptables; } 2> /dev/null || exit 0
[ "$handed" = 1 ] || exit 0
compat=
if command -v iptables > /dev/null; then
  compat='ip filter FORWARD'
  iptables --wait 5 --list-rules 2> /dev/null | sed 's/^/iptables /'
fi
command -v nft > /dev/null || exit 0
nft list chains 2> /dev/null | awk '
  $1 == "table" { table = $2 " " $3 }
  $1 == "chain" { chain = $2 }
  /hook forward/ && /policy drop/ && table ~ /^(ip|inet) / { print table, chain }' |
  while read -r family table chain; do
    [ "$family $table $chain" != "$compat" ] || continue
    echo "nft $family $table $chain"
    nft list chain "$family" "$table" "$chain" | sed -n -E '/(accept|jump|goto)/s/^[[:space:]]*/rule /p'
  done
exit 0

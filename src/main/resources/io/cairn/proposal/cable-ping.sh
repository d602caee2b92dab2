## Prints a line for each of the NICs that has a link-local address: NIC SPEED ADDRESS NEIGHBOR...
## Every IPv6 host on the link answers ff02::1 (RFC 4443, 4.2), this one too.
# shellcheck disable=SC2043 # the parameter is a list of words
for nic in @nics@; do
  {
    ## copper needs several seconds to negotiate
    for _ in $(seq 15); do
      own=$(ip -6 -oneline address show dev "$nic" scope link -tentative | sed -n '1s|.* inet6 \([0-9a-f:]*\)/.*|\1|p')
      [ -z "$own" ] || break
      sleep 1
    done
    [ -n "$own" ] || exit 0
    others=$(LC_ALL=C ping -6 -n -w 4 "ff02::1%$nic" | sed -n 's/.* bytes from \(fe80:[0-9a-f:]*[0-9a-f]\).*/\1/p' | sort -u | grep -v -x -F "$own" | xargs)
    echo "$nic $(cat "/sys/class/net/$nic/speed" 2> /dev/null || echo -1) $own $others"
  } &
done
wait

## Brings up each wired NIC that is not in use, and prints its name. A unit restores the NICs when it is stopped, or after a minute.
restore=: down=''
for path in /sys/class/net/*; do
  nic=${path##*/} accept=/proc/sys/net/ipv6/conf/${path##*/}/accept_ra
  case $nic in *[!A-Za-z0-9_-]*) continue ;; esac
  set -- "$path"/upper_*
  [ -e "$path/device" ] && [ -e "$accept" ] && [ ! -e "$path/wireless" ] && [ ! -e "$1" ] || continue
  ! ip -oneline address show dev "$nic" | grep -q -v ' inet6 fe80:' || continue
  echo "$nic"
  ## bit 0 is IFF_UP (netdevice(7))
  [ $(($(cat "$path/flags") & 1)) = 0 ] || continue
  down="$down $nic" restore="$restore; ip link set dev $nic down; echo $(cat "$accept") > $accept"
done
[ -n "$down" ] || exit 0
systemd-run --quiet --collect --unit=@unit@ --property="ExecStopPost=/bin/sh -c '$restore'" sleep 60 || exit
for nic in $down; do
  ## a router on that link must give the server no address and no route (Linux, Documentation/networking/ip-sysctl.rst)
  echo 0 > "/proc/sys/net/ipv6/conf/$nic/accept_ra" && ip link set dev "$nic" up
done
exit 0

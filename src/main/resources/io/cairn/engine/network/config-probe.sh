## Prints the network configuration files of ifupdown, netplan and networkd, without secrets.
# shellcheck disable=SC2046 # the list of file names is meant to be split
set --
if command -v ifup > /dev/null; then set -- /etc/network/interfaces /etc/network/interfaces.d/*
else echo 'without ifup'; fi
if [ -e /run/systemd/netif/state ] && systemctl --quiet is-active systemd-networkd.service; then
  if command -v netplan > /dev/null; then
    echo 'with netplan'
    set -- "$@" /lib/netplan/*.yaml /etc/netplan/*.yaml /run/netplan/*.yaml
  else
    echo 'with networkd'
    set -- "$@" $(sed -n 's/^NETWORK_FILE=//p' /run/systemd/netif/links/* | sort -u | grep -v @ownPrefix@)
    set -- "$@" /etc/systemd/network/*.network.d/*.conf @ownPrefix@* @fallbackPrefix@*
  fi
  set -- "$@" @waitFiles@
fi
set -- "$@" @cloudInit@
for file; do shift; [ ! -f "$file" ] || set -- "$@" "$file"; done
[ $# -gt 0 ] || exit 0
sha256sum -- "$@"
awk '
  FNR == 1 { print "file " FILENAME; hidden = -1 }
  { depth = match($0, /[^ -]/) - 1 }
  hidden >= 0 && (depth > hidden || depth < 0) { next }
  { hidden = -1 }
  FILENAME ~ /yaml$/ && match($0, /(password|private[a-z-]*|shared|pin|psk|keys?)["'\'']? *:/) {
    print "|" substr($0, 1, RSTART + RLENGTH - 1) " @hidden@"
    hidden = depth
    next
  }
  { print "|" $0 }' "$@"
exit 0

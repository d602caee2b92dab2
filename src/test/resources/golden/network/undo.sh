# Managed by Cairn. Changes here are overwritten; change the cluster file.
set -u
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
[ -e /var/lib/cairn/network/armed ] || exit 0
set -- /etc/network/interfaces.d/cairn-lan /etc/network/interfaces
kept() { echo "/var/lib/cairn/network/before/$(echo "$1" | tr / +)"; }
# a hidden file, because ifupdown must not read it
beside() { echo "${1%/*}/.${1##*/}.cairn-before"; }
later() {
  echo "$1 could not be restored: retrying in 90 seconds" >&2
  shift
  for path; do rm -f "$(beside "$path")"; done
  systemctl --no-block restart -- cairn-network-undo.timer
  exit 1
}
systemctl stop cairn-network-change.service
for path; do
  if [ -e "$(kept "$path")" ]; then cp -p "$(kept "$path")" "$(beside "$path")"
  elif [ -e "${path%/*}" ]; then touch "$(beside "$path")"; fi || later "$path" "$@"
done
# after a reboot the change is no longer in effect, and the network is not up yet
live=yes
[ "$(cat /var/lib/cairn/network/armed)" = "$(cat /proc/sys/kernel/random/boot_id)" ] ||
  systemctl --quiet is-active network-pre.target || live=no
if [ "$live" = yes ]; then
  ifdown --force br0
  ifdown --force eth0
  ip link set dev eth0 nomaster 2> /dev/null
  ip link set dev br0 nomaster 2> /dev/null
  ip address flush dev eth0 scope global 2> /dev/null
  ip address flush dev br0 scope global 2> /dev/null
  ip link delete dev br0 type bridge 2> /dev/null
fi
left=
for path; do
  if [ -e "$(kept "$path")" ]; then mv -f "$(beside "$path")" "$path"
  else rm -f "$(beside "$path")" "$path"; fi || left=$path
done
sync
missing=
if [ "$live" = yes ]; then
  ifup --force eth0 || missing=yes
else
for card in /sys/class/net/*; do
  for name in $(ifquery --allow hotplug --list "${card##*/}"); do
    systemctl --no-block start -- "$(systemd-escape --template=ifup@.service "$name")"
  done
done
fi
[ -z "$left" ] || later "$left" "$@"
rm -f /var/lib/cairn/network/armed
[ -z "$missing" ] || { echo 'the configuration files were restored, but not every interface came up' >&2; exit 1; }
echo 'the previous network configuration was restored'

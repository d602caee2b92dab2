## Installs the prepared upgrade to Debian 13, or completes an interrupted installation.
# shellcheck disable=SC2086 # the lists are split on purpose
set -eu
state=@state@ units=@units@
export LC_ALL=C DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 PATH=@wrappers@:$PATH
progress() { echo "$*"; }
@patiently@
if [ ! -e "$state/begun" ]; then
  : > "$state/begun"
  sync
fi
## The packages' scripts, or a reboot, would start a half-upgraded cluster stack.
for unit in $units; do systemctl stop "$unit"; done
[ -z "$units" ] || systemctl mask $units
for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
  [ ! -f "$file" ] || sed --in-place --follow-symlinks -E @newSuite@ "$file"
done
## A new kernel or udev may rename a NIC (release notes, "Network interface names may change"). 4 is NET_NAME_RENAMED.
## The administrator's files sort earlier, and so take precedence (systemd.link(5)).
mkdir -p /etc/systemd/network
for nic in /sys/class/net/*; do
  name=${nic##*/}
  [ -e "$nic/device" ] && [ "$(cat "$nic/name_assign_type" 2> /dev/null)" = 4 ] || continue
  mac=$(ip -oneline link show dev "$name" | sed -n -E 's/.*(link\/ether|permaddr) ([0-9a-f:]{17})( .*)?$/\2/p')
  [ -z "$mac" ] || printf '# Keeps the name that this NIC had in Debian 12.\n[Match]\nPermanentMACAddress=%s\n\n[Link]\nName=%s\n' \
    "$mac" "$name" > "/etc/systemd/network/98-keep-$name.link"
done
sync
## With "true", the postinst of Debian 13's postgresql runs pg_upgradecluster.
echo 'postgresql postgresql/auto_upgrade boolean false' | debconf-set-selections
## After an interruption, dpkg fails on packages whose dependencies are not unpacked yet; apt then installs those.
patiently dpkg --force-confdef --force-confold --configure --pending || true
packages=$(cat "$state/packages")
apt() { patiently apt-get --config-file="$state/apt.conf" --quiet --yes "$@"; }
@unpackAgain@
apt --fix-broken --option=Dpkg::Use-Pty=false --option=Dpkg::Options::=--force-confdef \
  --option=Dpkg::Options::=--force-confold full-upgrade -- $packages || {
## for the next attempt, in case the mirror has replaced a package
  apt update > /dev/null 2>&1 || true
  exit 1
}
! dpkg --audit | grep . || exit 1
rm -f @onRejection@
[ -z "$units" ] || systemctl unmask $units
sync
cat /proc/sys/kernel/random/boot_id > "$state/installed"
sync

#!/bin/sh
# Builds, as root, three servers as Debian 13's installer leaves them, and the router of their network.
#
#   build.sh OUT
#
# Leaves in OUT: NAME.qcow2 and NAME.vars (the UEFI variables) for each server, router/ and mirror/.
# shellcheck disable=SC2016,SC2086 # hooks are expanded by mmdebstrap, and lists of packages are split on purpose
set -eu
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
here=$(dirname "$(realpath "$0")") built=$(realpath "$1")
# shellcheck source=src/test/servers/machine.sh
. "$here/machine.sh"
cd "$built"

# The mirror has Debian's signed index of all packages, but only these files, with what they need.
mirrored='drbd-utils chrony iputils-arping ethtool psmisc gdisk parted smartmontools bridge-utils postgresql
  corosync corosync-qdevice corosync-qnetd pacemaker pacemaker-cli-utils resource-agents sbd fence-agents-redfish fence-agents-ipmilan'

# In a mount namespace of its own, so that an interrupted build leaves nothing mounted.
debian() { # DIRECTORY OPTION...
  directory=$1
  shift
  unshare --mount mmdebstrap --mode=root --quiet --dpkgopt=force-unsafe-io "$@" trixie "$directory" http://deb.debian.org/debian
}

# The tasks "standard system utilities" and "SSH server", and what the installer adds for UEFI, LVM and an empty root password.
system() {
  debian root --variant=standard --aptopt='APT::Install-Recommends "true"' --skip=cleanup/apt/lists \
    --include='task-ssh-server linux-image-amd64 grub-efi-amd64 shim-signed lvm2 sudo locales console-setup systemd-timesyncd dosfstools' \
    --customize-hook="chroot \"\$1\" apt-get -qq --no-install-recommends --print-uris install $(printf '%s ' $mirrored) > uris"
  rm root/etc/dpkg/dpkg.cfg.d/99mmdebstrap root/etc/apt/apt.conf.d/99mmdebstrap
  mkdir -p mirror/debian/dists/trixie
  cp -p root/var/lib/apt/lists/*_trixie_InRelease mirror/debian/dists/trixie/InRelease
  tr -d "'" < uris | while read -r uri _; do
    printf 'url=%s\noutput=mirror/%s\n' "$uri" "$(echo "${uri#http://*/}" | sed 's/%2b/+/g; s/%7e/~/g')"
  done | curl --fail --fail-early --no-progress-meter --location --retry 3 --parallel --parallel-max 4 --create-dirs --config -
  chroot root apt-cache gencaches
  chroot root useradd --create-home --shell /bin/bash --groups cdrom,sudo,plugdev,users $user
  echo "$user:$password" | chroot root chpasswd
  chroot root setupcon --force --save-only
  cp root/vmlinuz root/initrd.img .
  # for an emulated CPU, as in the lab (QemuMachine.java)
  echo "GRUB_CMDLINE_LINUX=\"$emulated\"" >> root/etc/default/grub
  printf '%s\n' 'source /etc/network/interfaces.d/*' '' 'auto lo' 'iface lo inet loopback' '' \
    'allow-hotplug enp1s0' 'iface enp1s0 inet dhcp' > root/etc/network/interfaces
  echo 'nameserver 10.1.0.1' > root/etc/resolv.conf
}

personalize() { # NAME LOCALE ZONE
  echo "$1" > root/etc/hostname
  printf '127.0.0.1\tlocalhost\n127.0.1.1\t%s.example.com\t%s\n::1\tlocalhost ip6-localhost ip6-loopback\n' "$1" "$1" > root/etc/hosts
  sed -i "s/^[a-z]/# &/; s/^# \($2 \)/\1/" root/etc/locale.gen
  chroot root locale-gen
  chroot root update-locale "LANG=$2"
  ln -sf "/usr/share/zoneinfo/$3" root/etc/localtime
  tr -d - < /proc/sys/kernel/random/uuid > root/etc/machine-id
  rm root/etc/ssh/ssh_host_*
  chroot root ssh-keygen -A
  install "$here/install.sh" root/install.sh
  mke2fs -q -F -t ext4 -d root "$1.source" 2500M
}

# Only a VM can create LVM volumes and a UEFI boot entry without touching this computer's.
install_on() { # NAME
  qemu-img create -q -f qcow2 "$1.qcow2" 10G
  cp router/usr/share/OVMF/OVMF_VARS_4M.fd "$1.vars"
  machine "$1" -no-reboot -drive "file=$1.source,format=raw,if=virtio,readonly=on" \
    -kernel vmlinuz -initrd initrd.img -append "root=/dev/vda ro fastboot quiet init=/install.sh panic=-1 $emulated"
  grep -q '^installed' "$1.log" || { cat "$1.log" >&2; exit 1; }
  rm "$1.source"
}

debian router --variant=essential --include='dnsmasq-base chrony busybox ovmf postgresql-client-17'
system
personalize db1 de_DE.UTF-8 Europe/Berlin
personalize db2 en_US.UTF-8 America/New_York
personalize arbiter fr_FR.UTF-8 Europe/Paris
rm -r -f --one-file-system root
install_on db1 &
install_on db2
wait $!
install_on arbiter

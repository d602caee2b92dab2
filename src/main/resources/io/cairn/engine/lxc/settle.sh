#!/bin/sh
# sh -eu settle.sh new|clone|again HOST_NAME ADDRESS none|dhcp|static RESOLV_CONF
# Runs on the node, with the node's programs, in a container's root directory. Every path is relative, and the mount follows
# no symbolic link: test(1) treats one as a missing file.
occasion=$1 host=$2 address=$3 network=$4 servers=$5
umask 022
[ -d etc ] || { echo "$host has no directory /etc; its host name is not set" >&2; exit 0; }
# without the first sync, XFS can leave the file empty after a power cut
replace() { rm -f "$1.cairn"; cat > "$1.cairn"; sync "$1.cairn"; mv -f -T "$1.cairn" "$1"; sync "${1%/*}"; }

echo "$host" | replace etc/hostname
if [ -L etc/hosts ]; then
  echo "/etc/hosts of $host is a symbolic link, and is left as it is" >&2
else
  hosts=$(printf '127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost')
  [ ! -f etc/hosts ] || hosts=$(sed '/ # cairn$/d' etc/hosts)
  printf '%s\n%s\t%s # cairn\n' "$hosts" "$address" "$host" | replace etc/hosts
fi
[ "$occasion" != again ] || exit 0

# systemd generates a new ID at the first boot if the file is empty (machine-id(5))
[ ! -f etc/machine-id ] || : > etc/machine-id
[ ! -d var/lib/dbus ] || rm -f var/lib/dbus/machine-id

# Debian generates SSH host keys only when the package is installed, and the server does not start without any.
# With -A, -f is a prefix to the usual paths (ssh-keygen(1)).
if [ -d etc/ssh ]; then
  [ "$occasion" != clone ] || rm -f etc/ssh/ssh_host_*_key etc/ssh/ssh_host_*_key.pub
  if [ -e usr/sbin/sshd ] || [ -e usr/bin/sshd ]; then ssh-keygen -A -f .; fi
fi
[ "$occasion" = new ] || exit 0

if [ -d etc/systemd/system ]; then
  # systemd-tmpfiles would create subvolumes, which no snapshot of the root includes
  [ ! -d var/lib ] || mkdir -p var/lib/machines var/lib/portables
  for unit in sys-kernel-config.mount sys-kernel-debug.mount sys-kernel-tracing.mount; do
    ln -s -f -T /dev/null etc/systemd/system/$unit
  done
fi
[ "$network" = none ] || printf '%s\n' "$servers" | replace etc/resolv.conf
[ "$network" = static ] || exit 0

# LXC gives eth0 its address before init starts; the network manager inside must leave it alone
if [ -d etc/systemd ]; then
  mkdir -p etc/systemd/network
  printf '[Match]\nName=eth0\n\n[Link]\nUnmanaged=yes\n' | replace etc/systemd/network/00-cairn.network
fi
if [ -d etc/network ]; then
  printf 'auto lo\niface lo inet loopback\n\niface eth0 inet manual\n' | replace etc/network/interfaces
fi
if [ -d etc/NetworkManager/conf.d ]; then
  printf '[keyfile]\nunmanaged-devices=interface-name:eth0\n' | replace etc/NetworkManager/conf.d/cairn.conf
fi

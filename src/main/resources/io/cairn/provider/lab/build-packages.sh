#!/bin/sh
# Installs packages into a copy of the node image, and packs the files that this changes.
# Runs as root, or as root of a user namespace, in its own mount, PID, network, IPC and UTS namespaces.
#
#   build-packages.sh SYSTEM_DISK WORK PACKAGES SERVICE_PACKAGES
#
# Leaves WORK/packages.tar.zst. After unpacking that, a node runs /run/lab-activate.
# shellcheck disable=SC2086 # lists of packages are split on purpose
set -euf
disk=$1 packages=$3 services=$4
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
umask 022
cd "$2"
mkdir root proc
# first, because a container may refuse this
mount -t proc -o ro proc proc
debugfs -R 'rdump / root' "$disk" > /dev/null

# The packages' scripts find neither this computer's disks nor its systemd.
mount -t tmpfs tmpfs root/dev
for device in null zero random urandom; do
  : > root/dev/$device
  mount --bind /dev/$device root/dev/$device
done
ln -s /proc/self/fd root/dev/fd
mount --bind proc root/proc
mount -t tmpfs tmpfs root/run
mount -t tmpfs tmpfs root/tmp
mkdir root/run/lock
hostname localhost
# 101 forbids starting a daemon (invoke-rc.d(8))
printf '#!/bin/sh\nexit 101\n' > root/usr/sbin/policy-rc.d
chmod 755 root/usr/sbin/policy-rc.d

inside() { chroot root env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C DEBIAN_FRONTEND=noninteractive "$@"; }
apt() { inside apt-get --quiet --yes --no-remove --option=Dpkg::Use-Pty=false install "$@"; }
brought_by() { apt --simulate -- "$@" | awk '$1 == "Inst" { print $2 }' | sort; }
# A directory is packed only if it is new or has other permissions, since debugfs has dropped setgid and sticky bits.
listing() { find root -mindepth 1 -xdev \( -type d -printf '%P\t%m %U %G\n' \) -o -printf '%P\t%C@\n' | sort; }

listing > before
# as on a node, only the image's own archive answers
inside apt-get --quiet=2 --option=Acquire::Retries=0 update
apt -- $packages
# Debian's package enables SBD, which must not start before it is configured.
case " $packages " in *' sbd '*) inside systemctl disable sbd.service ;; esac

# A service's own packages create its account and its data, so 'cairn apply' installs them when the storage is mounted.
printf '%s\n' $services | sort > declared
passive=$(brought_by $services | comm -23 - declared | grep -v -e -mod- |
  grep -E '^(lib|perl|python|locales|netbase|ssl-cert|(mariadb|mysql)-common)|-(client|core)(-|$)') || true
if [ -n "$passive" ] && [ "$(brought_by $passive)" = "$passive" ]; then apt --mark-auto -- $passive; fi
inside apt-cache gencaches
listing > after

cut -f 1 before > names
if cut -f 1 after | comm -23 names - | grep .; then
  echo 'the packages have removed these files' >&2
  exit 1
fi
comm -13 before after | cut -f 1 | grep -v -x -e etc/machine-id -e etc/hosts -e etc/hostname > changed

# The packages' scripts would do this on a running system. Corosync would only form a cluster of one node.
{
  echo 'systemctl daemon-reload'
  sed -n 's|^usr/lib/tmpfiles.d/.*\.conf$|systemd-tmpfiles --create /&|p' changed
  sed -n 's|^etc/apparmor.d/usr\.[^/]*$|apparmor_parser --replace --write-cache /&|p' changed
  sed -n 's|^etc/systemd/system/[^/]*\.target\.wants/||p' changed |
    grep -v -x -E '(corosync|corosync-qdevice|pacemaker|dlm)\.service' | sort -u | xargs --no-run-if-empty echo systemctl start --
} > root/run/lab-activate
tar --create --zstd --file=packages.tar.zst --format=posix --numeric-owner --directory=root --no-recursion \
  run/lab-activate --verbatim-files-from --files-from="$PWD/changed"

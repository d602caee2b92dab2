# Moves the root file system to vg0 from the next boot on. /usr stays on the lab's system disk: copying it takes minutes.
set -eu
script() { printf '#!/bin/sh\n[ "$1" != prereqs ] || exit 0\n%s\n' "$2" > "$1" && chmod +x "$1"; }
cd /etc/initramfs-tools/scripts
# the lab fixes root= on the kernel's command line; initramfs-tools(7) reads param.conf after each script
script init-top/root 'echo ROOT=/dev/mapper/vg0-root >> /conf/param.conf'
# shellcheck disable=SC2016
script local-bottom/usr 'mount -t ext4 /dev/disk/by-id/virtio-system $rootmnt/system && mount -o bind $rootmnt/system/usr $rootmnt/usr'
update-initramfs -u
lvcreate --quiet --yes --size 400M --name root vg0
mkfs.ext4 -q /dev/vg0/root
mount /dev/vg0/root /mnt
tar -C / --exclude='var/cache/*' --exclude='var/log/*' --exclude='var/lib/apt/lists/*' -c bin etc lib lib64 root sbin var | tar -C /mnt -x
cd /mnt
mkdir boot dev home proc run srv sys system usr
mkdir -m 1777 tmp
sed -i 's|^/dev/disk/by-id/virtio-system / |/dev/mapper/vg0-root / |' etc/fstab
cd /
umount /mnt
sync

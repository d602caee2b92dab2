#!/bin/sh
# The first process of a VM. Copies its root file system to the SATA disk, in the layout of the installer's
# "Guided - use entire disk and set up LVM" with all files in one partition, and installs GRUB.
set -eu
export PATH=/usr/sbin:/usr/bin DM_DISABLE_UDEV=1
name=$(cat /etc/hostname)
root=/dev/mapper/$name--vg-root swap=/dev/mapper/$name--vg-swap_1
modprobe -a dm_mod efivarfs
mount -t tmpfs tmpfs /etc/lvm
until [ -b /dev/sda ]; do sleep 1; done
printf '%s\n' 'label: gpt' size=512M,type=uefi size=768M,type=linux type=lvm | sfdisk --quiet /dev/sda
mkfs.vfat -F 32 /dev/sda1
mkfs.ext4 -q /dev/sda2
vgcreate "$name-vg" /dev/sda3
lvcreate --name swap_1 --size 512M "$name-vg"
lvcreate --name root --extents 100%FREE "$name-vg"
mkswap "$swap"
dd if=/dev/vda of="$root" bs=16M iflag=direct oflag=direct
resize2fs -f "$root"

mount "$root" /mnt
mount /dev/sda2 /media
mv /mnt/boot/* /media/
mount --move /media /mnt/boot
mount --mkdir /dev/sda1 /mnt/boot/efi
cat > /mnt/etc/fstab <<END
$root / ext4 errors=remount-ro 0 1
UUID=$(blkid -o value -s UUID /dev/sda2) /boot ext4 defaults 0 2
UUID=$(blkid -o value -s UUID /dev/sda1) /boot/efi vfat umask=0077 0 1
$swap none swap sw 0 0
END
echo "RESUME=$swap" > /mnt/etc/initramfs-tools/conf.d/resume
for each in dev proc sys run; do mount --bind /$each /mnt/$each; done
mount -t efivarfs efivarfs /mnt/sys/firmware/efi/efivars
chroot /mnt grub-install
chroot /mnt update-grub
rm /mnt/install.sh
umount --recursive /mnt
echo installed
exec busybox poweroff -f

# Lays out the disks a and b as an installer does: GPT with boot code, RAID 1, LVM, and mounts in fstab.
set -eu
a=/dev/disk/by-id/virtio-a b=/dev/disk/by-id/virtio-b
for disk in $a $b; do
  sfdisk --quiet --lock=yes "$disk" << 'TABLE'
label: gpt
size=1MiB, type=21686148-6449-6E6F-744E-656564454649
size=1GiB, type=raid, name=system
TABLE
  udevadm settle
  dd if=/dev/urandom of="$disk" bs=440 count=1 conv=notrunc,fsync status=none
  # the boot flag of the protective MBR
  printf '\200' | dd of="$disk" bs=1 seek=446 conv=notrunc,fsync status=none
  udevadm settle
done
# An installer copies mdadm.conf into the initramfs, which takes minutes here. This homehost also keeps the name md0 (mdadm(8)).
mdadm --create /dev/md0 --quiet --run --homehost=any --metadata=1.2 --level=1 --raid-devices=2 --bitmap=none --assume-clean $a-part2 $b-part2
mdadm --detail --scan >> /etc/mdadm/mdadm.conf
vgcreate --quiet vg0 /dev/md0
for volume in home spare idle; do lvcreate --quiet --yes --size 32M --name $volume vg0; done
# the free extents of a server in use are not blank
lvcreate --quiet --yes --size 32M --name removed vg0
dd if=/dev/urandom of=/dev/vg0/removed bs=1M count=2 conv=fsync status=none
udevadm settle
lvremove --quiet --yes vg0/removed
mkfs.ext4 -q -L home /dev/vg0/home
echo '/dev/mapper/vg0-home /home ext4 defaults 0 2' >> /etc/fstab
mount /home
dd if=/dev/urandom of=/home/kept bs=1M count=4 conv=fsync status=none
lvchange --activate n vg0/idle
sync

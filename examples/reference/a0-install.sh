#!/bin/sh
# Gives a lab VM of a0.yaml the arrays and the volume group that an installer would have created. The VM does not boot from them.
set -eu
disk=/dev/disk/by-id/virtio
mirror() {
  # An installer copies mdadm.conf into the initramfs. This homehost keeps the array's number without that (mdadm(8)).
  mdadm --create "$1" --quiet --run --homehost=any --metadata=1.2 --level=1 --raid-devices=2 --bitmap=none --assume-clean "$2" "$3"
}
mirror /dev/md0 $disk-hdd1 $disk-hdd2
mirror /dev/md1 $disk-ssd1 $disk-ssd2
mdadm --detail --scan >> /etc/mdadm/mdadm.conf
vgcreate --quiet VG1 /dev/md0 /dev/md1
for volume in bootlv swaplv rootlv; do lvcreate --quiet --yes --size 32M --name $volume VG1 /dev/md0; done
mkfs.ext4 -q /dev/VG1/bootlv
mkswap --quiet /dev/VG1/swaplv
mkfs.ext4 -q /dev/VG1/rootlv
sync

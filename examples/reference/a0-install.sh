#!/bin/sh
# Gives a lab VM of a0.yaml or a1.yaml the array and the volume group that an installer would have created. The VM does not boot from them.
set -eu
disk=/dev/disk/by-id/virtio
# An installer copies mdadm.conf into the initramfs. This homehost keeps the array's number without that (mdadm(8)).
mdadm --create /dev/md0 --quiet --run --homehost=any --metadata=1.2 --level=1 --raid-devices=2 --bitmap=none --assume-clean $disk-hdd1 $disk-hdd2
mdadm --detail --scan >> /etc/mdadm/mdadm.conf
vgcreate --quiet VG1 /dev/md0
for volume in bootlv swaplv rootlv; do lvcreate --quiet --yes --size 32M --name $volume VG1; done
mkfs.ext4 -q /dev/VG1/bootlv
mkswap --quiet /dev/VG1/swaplv
mkfs.ext4 -q /dev/VG1/rootlv
sync

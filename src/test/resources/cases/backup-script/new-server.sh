# A backup without an inventory, as earlier versions made it, comes back with the owner, mode and ACL of the mount point,
# with containers as subvolumes, and with the disks of machines without copy-on-write.
file_system btrfs data
mkdir -p /srv/data/machines /srv/data/lxc/web/rootfs
echo disk > /srv/data/machines/vm.qcow2
chown 33:33 /srv/data
chmod 2770 /srv/data
setfacl --modify user:34:rwx,default:user:34:rx /srv/data
wanted=$(getfacl --absolute-names --recursive /srv/data | sort)
restic backup --host c --tag data /srv/data /etc
umount /srv/data
rm data.img
file_system btrfs data
setfacl --modify default:user:35:rwx /srv/data
node verify data /srv/data
node fetch data latest /srv/data
node swap data /srv/data
rm -r /srv/data/.cairn
same "$(getfacl --absolute-names --recursive /srv/data | sort)" "$wanted"
has "$(lsattr /srv/data/machines/vm.qcow2 | cut -d ' ' -f 1)" C
same "$(stat --format=%i /srv/data/lxc/web/rootfs)" 256

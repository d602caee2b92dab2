# A backup for which LVM has no snapshot is recorded as read live, until one has a snapshot.
file_system ext4 data
echo 'echo "  vg/lv/"' | program lvs
echo : | program systemctl
echo : | program systemd-run
echo 'echo "  Volume group \"vg\" has insufficient free space (0 extents): 20 required." >&2; exit 5' | program lvcreate
node run data /srv/data
has "$(cat $home/data.source)" ' live: no snapshot of vg/lv: Volume group "vg" has insufficient free space'

echo 'case "$*" in *data_percent*) echo "  93.10" ;; *) echo "  vg/lv/pool" ;; esac' | program lvs
node run data /srv/data
has "$(cat $home/data.source)" ' live: pool is 93.10 % full'

umount /srv/data
rm data.img
file_system btrfs data
node run data /srv/data
same "$(cut -d ' ' -f 2- $home/data.source)" snapshot

# Every Btrfs subvolume is backed up and is one again after a restore; what is left out stays in its place.
file_system btrfs data
echo "about() { without=/srv/data/lxc/scratch; }" >> $home/settings
cd /srv/data
mkdir -p lxc/web lxc/scratch
for each in 'my db' lxc/web/rootfs lxc/web/rootfs/inner lxc/scratch/rootfs; do
  btrfs --quiet subvolume create "$each"
  echo saved > "$each/file"
done
node due data /srv/data
absent $home/data.unproven
same "$(btrfs subvolume list . | wc -l)" 4
for each in 'my db' lxc/web/rootfs lxc/web/rootfs/inner lxc/scratch/rootfs; do echo changed > "$each/file"; done
node fetch data latest /srv/data
node swap data /srv/data
for each in 'my db' lxc/web/rootfs lxc/web/rootfs/inner; do same "$(stat --format=%i "$each") $(cat "$each/file")" '256 saved'; done
same "$(cat lxc/scratch/rootfs/file)" changed

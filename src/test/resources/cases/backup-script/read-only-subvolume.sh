# Btrfs cannot move a read-only subvolume aside: the restore is refused before anything has moved.
file_system btrfs data
node run data /srv/data
btrfs --quiet subvolume snapshot -r /srv/data /srv/data/frozen
refused 'frozen is a read-only subvolume' node fetch data latest /srv/data

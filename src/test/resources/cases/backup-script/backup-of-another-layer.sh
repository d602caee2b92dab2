# The backup of a file system that is mounted inside this one does not take this one's place.
file_system ext4 data
file_system ext4 data-inner
mkdir /srv/data/inner
mount --bind /srv/data-inner /srv/data/inner
node run inner /srv/data/inner
refused 'is not a backup of /srv/data' node fetch data "$(ids inner)" /srv/data

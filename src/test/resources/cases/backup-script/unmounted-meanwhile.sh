# A file system that is unmounted while it is read gives no complete backup.
file_system ext4 data
echo 'umount /srv/data 2> /dev/null' > before-backup
refused 'was unmounted' node run data /srv/data

# A repository that was there and is missing now is not made again.
file_system ext4 data
node run data /srv/data
rm -r /mnt/backup/*
refused 'has disappeared' node due data /srv/data
absent /mnt/backup/config

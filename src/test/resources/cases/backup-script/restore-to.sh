# The directory of --to is closed to other users, and is removed if nothing was restored.
file_system ext4 data
echo page > '/srv/data/page [1]'
node run data /srv/data
node restore data latest /mnt/new/back '/srv/data/page [1]'
same "$(stat --format='%u %a' /mnt/new/back) $(cat /mnt/new/back/srv/data/*)" '0 700 page'
refused 'is not in that backup' node restore data latest /mnt/none /srv/data/none
absent /mnt/none

# While another backup holds the repository, old backups stay, that is recorded, and the service's next attempt deletes them.
file_system ext4 data
echo "keep='--keep-daily 1'" >> $home/settings
for days in 9 8; do restic backup --host c --tag data --time "$(date --date="$days days ago" '+%F %T')" /srv/data; done
mkfifo input
restic backup --host c --tag other --stdin < input &
other=$!
exec 4> input
until [ -n "$(ls /mnt/backup/locks)" ]; do sleep 0.1; done
refused 'pruning is postponed' node due data /srv/data
has "$(cat $home/data.unpruned)" locked
absent $home/data.error
same "$(ids data | wc -l)" 3
echo end >&4
exec 4>&-
wait $other
node due data /srv/data
same "$(ids data | wc -l)" 1
absent $home/data.unpruned

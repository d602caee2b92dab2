# The restore test runs in the file system itself, and notices a file that restic has left out without an error.
file_system btrfs data
echo "about() { trial='stat --file-system --format=%T \"\$copy\" > $work/where'; }" >> $home/settings
echo one > /srv/data/one
echo two > /srv/data/two
node due data /srv/data
same "$(cat where)" btrfs
echo 'set -- "$@" --exclude /srv/data/two' > before-backup
node run data /srv/data
refused 'the source had 2 files of 8 bytes, the restored copy has 1 files of 4 bytes' node verify data /srv/data

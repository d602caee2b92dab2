# A running backup does not keep the device of another file system open.
file_system ext4 data
file_system ext4 other
other=$(findmnt --noheadings --output SOURCE /srv/other)
mkfifo reading go-on
echo "echo > $work/reading; read -r _ < $work/go-on; rm $work/before-backup" > before-backup
node run data /srv/data &
backup=$!
read -r _ < reading
umount /srv/other
same "$(grep -l " $other " /proc/[0-9]*/mountinfo || :)" ''
echo > go-on
wait $backup

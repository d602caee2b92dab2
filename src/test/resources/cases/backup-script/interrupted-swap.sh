# A file system whose restore broke off is not backed up until the next restore has ended that.
file_system ext4 data
echo "about() { without=/srv/data/scratch; }" >> $home/settings
echo saved > /srv/data/note
echo unsaved > /srv/data/scratch
node run data /srv/data
node fetch data latest /srv/data
echo '/usr/bin/mv "$@"; exit 1' | program mv
refused '' node swap data /srv/data
rm bin/mv
refused 'was interrupted' node run data /srv/data
node fetch data latest /srv/data
node swap data /srv/data
same "$(cat /srv/data/note /srv/data/scratch | xargs)" 'saved unsaved'
node run data /srv/data

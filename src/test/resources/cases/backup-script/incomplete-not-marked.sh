# If the repository fails before an incomplete backup is marked, the next attempt marks it.
file_system ext4 data
echo secret > /srv/data/locked
unreadable /srv/data/locked
sed -i '1i case "$*" in *--stdin*) exit 1 ;; esac' before-backup
refused 'is incomplete' node due data /srv/data
first=$(ids data)
refused 'no complete backup' node restore data latest /mnt/back
rm before-backup
node due data /srv/data
same "$(ids data | wc -l)" 2
same "$(ids "_incomplete:$first" | wc -l)" 1

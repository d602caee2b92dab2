# A .cairn that the owner of the mount point has made, or a link in its place, is refused.
file_system btrfs data
chown 65534 /srv/data
node run data /srv/data
rm -r -f /srv/data/.cairn
mkdir -p /mnt/elsewhere/trial
echo precious > /mnt/elsewhere/trial/file
all_refuse() {
  refused 'only root can write to' node verify data /srv/data
  refused 'only root can write to' node fetch data latest /srv/data
  refused 'only root can write to' node swap data /srv/data
  refused 'only root can write to' node run data /srv/data
}
nobody ln -s /mnt/elsewhere /srv/data/.cairn
all_refuse
same "$(cat /mnt/elsewhere/trial/file)" precious
has "$(cat $home/data.unproven)" /srv/data/.cairn

rm /srv/data/.cairn
nobody sh -c 'mkdir -p /srv/data/.cairn/restore/files/mnt && cd /srv/data/.cairn/restore &&
  touch out files/mnt/planted && echo 1 > whole && printf /mnt/planted > path'
all_refuse
absent /mnt/planted

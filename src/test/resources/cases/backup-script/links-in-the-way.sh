# Restoring one container moves nothing through a link, and nothing outside the file system.
file_system ext4 data
chown 65534 /srv/data
mkdir -p /srv/data/lxc/web /mnt/elsewhere/web
echo saved > /srv/data/lxc/web/config
echo precious > /mnt/elsewhere/web/config
node run data /srv/data
refused 'is not below /srv/data' node fetch data latest /srv/data /etc
node fetch data latest /srv/data /srv/data/lxc/web
nobody sh -c 'mv /srv/data/lxc /srv/data/real; ln -s /mnt/elsewhere /srv/data/lxc'
refused 'symbolic link' node swap data /srv/data /srv/data/lxc/web
same "$(cat /mnt/elsewhere/web/config)" precious

rm /srv/data/lxc
mv /srv/data/real /srv/data/lxc
echo changed > /srv/data/lxc/web/config
node swap data /srv/data /srv/data/lxc/web
same "$(cat /srv/data/lxc/web/config /srv/data/.cairn/before-restore-*/lxc/web/config | xargs)" 'saved changed'

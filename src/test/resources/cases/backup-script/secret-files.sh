# A backup takes /etc without the files that the node has recorded as a service's secrets.
file_system ext4 data
mkdir /etc/app '/etc/a [$b]'
for name in app/key app/.key.cairn-new app/key.pub app/app.conf 'a [$b]/key'; do echo text > "/etc/$name"; done
printf '%s\n' 'secret /etc/app/key' '0123 /etc/app/app.conf' 'secret /etc/a [$b]/key' > /var/lib/cairn/service-files
node run data /srv/data
same "$(restic ls "$(ids data)" | grep '^/etc/a.*/')" '/etc/app/app.conf
/etc/app/key.pub'

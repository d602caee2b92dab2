## Probe: Heartbeat's files, without comments, the key in authkeys, mount passwords and the parameters of STONITH devices.
[ -e /etc/ha.d/ha.cf ] || exit 3
statements() { [ ! -e "/etc/ha.d/$1" ] || sed -E -e 's/(^|[[:space:]])#.*//' -e 's/(pass[a-z]*=)[^,: ]*/\1***/Ig' "/etc/ha.d/$1"; }
statements ha.cf | awk '$1 == "stonith_host" { $0 = $1 " " $2 " " $3 } { print "ha.cf " $0 }'
statements haresources | awk '{ print "haresources " $0 }'
statements authkeys | awk '{ print "authkeys " $1 " " $2 }'
for script in /etc/ha.d/resource.d/*; do
  [ ! -e "$script" ] || echo "resource.d ${script##*/}"
done

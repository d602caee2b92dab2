## Probe: Heartbeat's files, without the key in authkeys and the parameters of STONITH devices.
[ -e /etc/ha.d/ha.cf ] || exit 3
awk '$1 == "stonith_host" { $0 = $1 " " $2 " " $3 } { print "ha.cf " $0 }' /etc/ha.d/ha.cf
[ ! -e /etc/ha.d/haresources ] || awk '{ print "haresources " $0 }' /etc/ha.d/haresources
[ ! -e /etc/ha.d/authkeys ] || awk '{ print "authkeys " $1 " " $2 }' /etc/ha.d/authkeys
for script in /etc/ha.d/resource.d/*; do
  [ ! -e "$script" ] || echo "resource.d ${script##*/}"
done

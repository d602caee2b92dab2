## Gives a reinstalled server its former UUID and peers, which it reads from standard input.
read -r id version
[ -n "$version" ] || { echo 'no GlusterFS peer knows this node by its name' >&2; exit 1; }
exec 9> /run/cairn/lock/gluster
flock 9
if gluster volume info @volume@ > /dev/null 2>&1; then exit 0; fi
systemctl stop glusterd.service 9>&-
printf 'UUID=%s\noperating-version=%s\n' "$id" "$version" > /var/lib/glusterd/glusterd.info
rm -rf /var/lib/glusterd/peers
mkdir /var/lib/glusterd/peers
while read -r other host; do
  printf 'uuid=%s\nstate=3\nhostname1=%s\n' "$other" "$host" > "/var/lib/glusterd/peers/$other"
done
systemctl start glusterd.service 9>&-
waited=0
until gluster volume info @volume@ > /dev/null 2>&1; do
  [ "$waited" -lt 60 ] || { gluster peer status >&2; exit 1; }
  waited=$((waited + 1)); sleep 1
done

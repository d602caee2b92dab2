## Probe: the watcher, the secret URL and the spool of a node; one fact on each line.
# shellcheck disable=SC2154 # the survey's function 'unit' sets these variables
unit @unit@
echo "active $active"
echo "enabled $enabled"
if [ -s @run@/polled ]; then
  read -r polled < @run@/polled
  read -r now _ < /proc/uptime
  [ -z "$polled" ] || echo "polled $((${now%.*} - polled))"
fi
[ ! -s @home@/webhook ] || { read -r set_at < @home@/webhook; echo "secret $set_at"; }
[ ! -x /usr/sbin/sendmail ] && [ ! -x /usr/local/sbin/sendmail ] || echo 'sendmail yes'
for channel in webhook mail; do
  set -- @home@/spool/$channel/[0-9]*
  [ ! -e "$1" ] || echo "waiting:$channel $#"
  [ ! -s @home@/$channel.error ] || echo "error:$channel $(tr -d '\002' < @home@/$channel.error)"
done

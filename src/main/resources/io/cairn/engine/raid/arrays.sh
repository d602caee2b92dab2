## The boot script that starts degraded arrays. It is installed on the nodes.
# sh arrays.sh
# Run at boot by cairn-arrays.service: starts the arrays that Cairn wrote into mdadm.conf and that wait for a member.
set -u
sleep 30
udevadm settle
failed=0
for md in /sys/block/md*/md; do
  state=; { read -r state < "$md/array_state"; } 2> /dev/null || :
  [ "$state" = inactive ] || continue
  device=${md#/sys/block/}; device=/dev/${device%/md}
  uuid=$(mdadm --detail --export "$device" | sed -n 's/^MD_UUID=//p')
  sed -n '/^# BEGIN Cairn array /,/^# END Cairn array /p' @mdadmConf@ | grep -q " UUID=${uuid:-none}\$" || continue
  echo "$device is missing a member: starting it degraded"
  mdadm --run "$device" || failed=1
done
exit "$failed"

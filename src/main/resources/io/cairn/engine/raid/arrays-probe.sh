## Probe: the state and the members of every MD array.
for md in /sys/block/md*/md; do
  [ -e "$md/array_state" ] || continue
  name=${md#/sys/block/}; name=${name%/md}
  echo "array /dev/$name"
  for key in level array_state raid_disks degraded sync_action sync_completed sync_speed resync_start component_size chunk_size bitmap/location; do
    value=; { read -r value < "$md/$key"; } 2>/dev/null || :
    [ -z "$value" ] || echo "$key $value"
  done
  for member in "$md"/dev-*; do
    [ -e "$member/state" ] || continue
    state=; { read -r state < "$member/state"; } 2>/dev/null || :
    path=
    while IFS='=' read -r key value; do [ "$key" != DEVNAME ] || path=/dev/$value; done 2>/dev/null < "$member/block/uevent" || :
    # for a removed disk only the link remains
    [ -n "$path" ] || { device=$(readlink -f "$member/block") && path=/dev/${device##*/}; } || continue
    mapped=; { read -r mapped < "$member/block/dm/name"; } 2>/dev/null && path=/dev/mapper/$mapped
    echo "member $path $state"
    offset=; { read -r offset < "$member/offset"; } 2>/dev/null || :
    [ -z "$offset" ] || echo "offset $offset $path"
  done
  mdadm --detail --no-devices --export "/dev/$name" 2>&1 || echo "mdadm $?"
done

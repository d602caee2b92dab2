## Adds a partition behind the last one of a disk in use, in the table and then in the kernel. Either may have it already.
disk=@disk@ name=@name@ type=@type@ size=@sectors@ backup_table=@backupTable@
own() { partx --raw --noheadings --output NR,TYPE,NAME -- "$disk" | awk -v type="$type" -v name="$name" '$2 == type && $3 == name { print $1 }'; }
if [ -z "$(own)" ]; then
  # partx(8) counts in sectors of 512 bytes, sfdisk(8) in the disk's own
  last=$(partx --raw --noheadings --output END -- "$disk" | sort --numeric-sort | tail -n 1)
  [ -n "$last" ] || { echo 'the partition table could not be read' >&2; exit 1; }
  start=$(((last + 2048) / 2048 * 2048))
  room=$((($(blockdev --getsz "$disk") - backup_table) / 2048 * 2048 - start))
  [ "$size" -gt 0 ] || size=$room
  if [ "$size" -le 0 ] || [ "$size" -gt "$room" ]; then echo "only $room sectors are free" >&2; exit 1; fi
  sector=$(blockdev --getss "$disk")
  echo "start=$((start * 512 / sector)), size=$((size * 512 / sector)), type=$type, name=\"$name\"" |
    sfdisk --quiet --lock=yes --wipe=never --wipe-partitions=never --append --no-reread --no-tell-kernel -- "$disk"
fi

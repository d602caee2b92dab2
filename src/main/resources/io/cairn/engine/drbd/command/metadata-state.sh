## Whether external metadata describes the backing disk. A part of the probe, and of the node's script.
## Inputs: disk meta pairing
sysfs() { kernel=$(readlink -f "$1"); readlink -f "/sys/class/block/${kernel##*/}"; }

# The UUID of a volume or array, or the serial number of a disk. Not a partition's UUID, which is copied with its table.
identity() {
  place=$(sysfs "$1")
  if [ -e "$place/partition" ]; then printf 'sector %s of ' "$(cat "$place/start")"; place=${place%/*}; fi
  for attribute in dm/uuid md/uuid serial device/serial device/wwid wwid loop/backing_file; do
    value=$(cat "$place/$attribute" 2> /dev/null) || continue
    [ -z "$value" ] || { printf %s "$value" | tr -cd '[:graph:]'; return; }
  done
}

# DRBD holds both devices (drbd_nl.c, open_backing_devices).
is_attached() {
  for holder in "$(sysfs "$disk")"/holders/drbd*; do
    [ ! -e "$(sysfs "$meta")/holders/${holder##*/}" ] || return 0
  done
  return 1
}

# DRBD bypasses the page cache of both devices.
read_start() { dd if="$1" bs="$2" count=1 iflag=direct status=none; }
begins_with_zeros() { read_start "$1" 1M | cmp --silent --bytes=1048576 - /dev/zero; }

# field OFFSET BYTES, of the superblock: 8 is the current UUID, 40 the device UUID, 60 the magic (drbd_main.c, meta_data_on_disk)
field() { read_start "$meta" 4096 | od --address-radix=n --format=x1 --skip-bytes="$1" --read-bytes="$2" | tr -d ' '; }
pair_line() { echo "$(field 40 8) describes $(identity "$disk")"; }
claim_line() { echo "writing $(blockdev --getsize64 "$meta") $(identity "$meta")"; }

# Prints absent, unreadable, blank, foreign, orphaned or paired.
metadata_state() {
  [ -b "$meta" ] || { echo absent; return; }
  { read_start "$meta" 1M && { [ ! -b "$disk" ] || read_start "$disk" 1M; }; } > /dev/null || { echo unreadable; return; }
  recorded=$(cat "$pairing" 2> /dev/null) || recorded=
  case $recorded:$(field 60 4) in
    # a hand-built resource, which is yet to be recorded
    :8374026[bc]) if is_attached; then echo paired; else echo foreign; fi ;;
    "$(field 40 8) describes "*:8374026[bc])
      if [ ! -b "$disk" ] || [ "$recorded" != "$(pair_line)" ]; then echo orphaned
      elif is_attached || [ "$(field 8 8)" = 0000000000000004 ] || ! begins_with_zeros "$disk"; then echo paired
      else echo orphaned
      fi ;;
    *)
      if [ -n "$(wipefs --no-act --noheadings --output TYPE -- "$meta" 2>&1)" ]; then echo foreign
      elif begins_with_zeros "$meta"; then echo blank
      elif [ "$recorded" = "$(claim_line)" ]; then echo orphaned
      else echo foreign
      fi ;;
  esac
}

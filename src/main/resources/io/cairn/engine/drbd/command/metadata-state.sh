## Whether external metadata describes the backing disk. A part of the probe, and of the node's script.
## Inputs: disk meta pairing
sysfs() { kernel=$(readlink -f "$1"); readlink -f "/sys/class/block/${kernel##*/}"; }

# Words ATTRIBUTE=VALUE: the UUID of a volume or array, or the serial numbers of a disk.
# Not a partition's UUID, which is copied with its table.
identity() (
  place=$(sysfs "$1") part='' words='' wwid=wwid
  if [ -e "$place/partition" ]; then part=,sector$(cat "$place/start"); place=${place%/*}; fi
  # NVMe namespaces share a serial number, and a kernel may change their wwid (nvme.h, NVME_QUIRK_BOGUS_NID)
  if [ -e "$place/nsid" ]; then part=,namespace$(cat "$place/nsid")$part; wwid=; fi
  for attribute in dm/uuid md/uuid serial device/serial device/wwid $wwid loop/backing_file; do
    value=$(tr -cd '[:graph:]' 2> /dev/null < "$place/$attribute") || continue
    [ -z "$value" ] || words="${words:+$words }$attribute=$value$part"
  done
  printf %s "${words:-none=$part}"
)

# Kernels differ in their attributes: one must be in the record, and none may contradict it.
is_recorded_disk() (
  set -f
  { [ -b "$disk" ] && read -r _ kind words 2> /dev/null < "$pairing" && [ "$kind" = describes ]; } || exit 1
  result=1
  for word in $(identity "$disk"); do
    case " $words " in *" $word "*) result=0 ;; *" ${word%%=*}="*) exit 1 ;; esac
  done
  exit "$result"
)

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
pair_line() { printf '%s describes %s' "$(field 40 8)" "$(identity "$disk")"; }
claim_line() { echo "writing $(blockdev --getsize64 "$meta") $(identity "$meta")"; }

this_boot() { cat /proc/sys/kernel/random/boot_id; }

# The sectors written or discarded since the device appeared (genhd.c, part_stat_show). Fails if not even reads are counted.
written() (
  read -r reads _ _ _ _ _ writes _ _ _ _ _ _ discards _ < "$(sysfs "$1")/stat" && [ "$reads" != 0 ] && echo $((writes + discards))
)

# digest DEVICE OFFSET BYTES; fails on an I/O error.
digest() (
  bytes=$(read_start "$1" 68K | od --address-radix=n --format=x1 --output-duplicates --skip-bytes="$2" --read-bytes="$3" | tr -d ' \n')
  [ "${#bytes}" = $(($3 * 2)) ] && printf %s "$bytes" | sha256sum | cut -c 1-64
)

# Succeeds only on proof that the disk was written to, and not by DRBD, which writes its superblock at every attach
# (drbd_nl.c, drbd_adm_attach). The baseline has only the boot ID, unless the resource was stopped cleanly.
was_written_without_drbd() (
  read -r boot superblock sectors offset length content 2> /dev/null < "$pairing.baseline" || exit 1
  { ! is_attached && [ "$(field 8 8)" != 0000000000000004 ]; } || exit 1
  # the disk is read before the metadata, in case DRBD attaches meanwhile
  count=$(written "$disk") || count=0
  { [ -n "$content" ] && now=$(digest "$disk" "$offset" "$length"); } || now=$content
  if [ "$boot" != "$(this_boot)" ]; then
    if [ "$count" != 0 ] && [ "$(written "$meta")" = 0 ]; then exit 0; fi
    sectors=0
  fi
  { [ -n "$superblock" ] && [ "$superblock" = "$(digest "$meta" 0 512)" ]; } || exit 1
  # a volume that is activated again counts from 0
  [ "$now" != "$content" ] || { [ "$count" != 0 ] && [ "$count" != "$sectors" ]; }
)

# The file with the time of the kernel's last message before this boot's latest checked attach.
log_mark() { echo "/run/cairn-${pairing##*/}.since"; }

# A detach or an attach by hand leaves no baseline. But the kernel logs each mount that uses the journal, with the device's
# name (fs/ext4/super.c, ext4_fill_super; fs/xfs/xfs_log.c, xfs_log_mount_finish).
was_mounted_without_drbd() (
  read -r since 2> /dev/null < "$(log_mark)" || exit 1
  kernel=$(readlink -f "$disk")
  dmesg | grep -E "(EXT4-fs|XFS) \(${kernel##*/}\): (mounted filesystem.* data mode|Ending (clean mount|recovery))" |
    awk -F '[][]' -v since="$since" '$2 + 0 > since + 0 { found = 1 } END { exit !found }'
)

# Prints absent, unreadable, blank, foreign, orphaned, bypassed or paired.
metadata_state() {
  [ -b "$meta" ] || { echo absent; return; }
  { read_start "$meta" 1M && { [ ! -b "$disk" ] || read_start "$disk" 1M; }; } > /dev/null || { echo unreadable; return; }
  recorded=$(cat "$pairing" 2> /dev/null) || recorded=
  case $recorded:$(field 60 4) in
    # a hand-built resource, which is yet to be recorded
    :8374026[bc]) if is_attached; then echo paired; else echo foreign; fi ;;
    "$(field 40 8) describes "*:8374026[bc])
      if ! is_recorded_disk; then echo orphaned
      elif [ -e "$pairing.bypassed" ] || was_written_without_drbd || was_mounted_without_drbd; then
        if begins_with_zeros "$disk"; then echo orphaned; else echo bypassed; fi
      elif is_attached || [ -e "$pairing.blank" ] || [ "$(field 8 8)" = 0000000000000004 ] || ! begins_with_zeros "$disk"; then echo paired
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

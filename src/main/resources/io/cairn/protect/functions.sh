## The functions for a file system that is put under DRBD in place. They follow services.sh.
## Inputs: disk format mount options record retired
tag_of() { blkid --probe --usages filesystem --match-tag "$1" --output value -- "$disk"; }
# mountpoint(1) needs stat(2), which fails on an XFS that has shut down after an I/O error.
is_mounted() { findmnt --mountpoint "$mount" > /dev/null; }
is_retired() { grep -q -F -e "$retired" /etc/fstab; }

# A line that was added while the volume was under DRBD stays a comment: it may name DRBD's device, or be a duplicate.
disabled='# disabled by Cairn: '

retire_fstab() {
  prefix=$retired
  ! is_retired || prefix=$disabled
  # shellcheck disable=SC2016 # an awk program
  replace /etc/fstab awk -v mount="$mount" -v prefix="$prefix" \
    '$1 !~ /^#/ && ($2 == mount || $2 == mount "/") { printf "%s", prefix } { print }' /etc/fstab
}

# The inspection admits one line. Earlier versions of Cairn also retired those that were added later.
restore_fstab() { replace /etc/fstab sed -e "0,/^$retired/s///" -e "s/^$retired/$disabled/" /etc/fstab; }

# An administrator may have restored the line after an interruption, but not the label.
keep_fstab_retired() { [ ! -e "$record/switching" ] || retire_fstab; }

# Not by the mount unit, whose stop would spread to local-fs.target (systemd.unit(5), Requires=).
# shellcheck disable=SC2086 # lists of units
stop_and_unmount() {
  running=$(running_units)
  stop_units $running
  ! is_mounted || umount -- "$mount" || {
    fuser --verbose --mount "$mount" >&2 || true
    resume "$mount is in use"
  }
}

# shellcheck disable=SC2086 # a list of units
resume() {
  is_mounted || is_retired || mount -- "$mount"
  [ -z "$running" ] || systemctl start -- $running
  refuse "$1.${running:+ The services were started again.}"
}

file_system_bytes() {
  case $format in
    ext4) dumpe2fs -h "$disk" 2> /dev/null | awk '/^Block count:/ { n = $3 } /^Block size:/ { printf "%.0f\n", n * $3 }' ;;
    xfs) xfs_db -r -c 'sb 0' -c 'print dblocks blocksize' "$disk" | awk '/^dblocks/ { n = $3 } /^blocksize/ { printf "%.0f\n", n * $3 }' ;;
    btrfs) btrfs inspect-internal dump-super "$disk" | awk '/^total_bytes/ { print $2 }' ;;
  esac
}

# drbdmeta's own test knows no Btrfs (drbdmeta.c, check_for_existing_data).
ends_before() { bytes=$(file_system_bytes) && [ "${bytes:-0}" -gt 0 ] && [ "$bytes" -le "$1" ]; }

# Free extents may hold old metadata, which create-md would convert (drbdmeta.c, check_internal_md_flavours).
zero_superblock() {
  dd if=/dev/zero of="$disk" bs=4096 count=1 seek=$(($(blockdev --getsize64 "$disk") / 4096 - 1)) oflag=direct conv=fsync,notrunc status=none
}

# In a private mount, which replays the log after a power cut.
relabel() {
  label=$1
  case $format in
    ext4) set -- e2label "$disk" "$1" ;;
    xfs) if [ -n "$1" ]; then set -- xfs_io -c "label -s $1" "$mount"; else set -- xfs_io -c 'label -c' "$mount"; fi ;;
    btrfs) set -- btrfs filesystem label -- "$mount" "$1" ;;
  esac
  # shellcheck disable=SC2016 # the inner shell expands them
  unshare --mount --propagation private sh -ec 'mount -n -t "$1" -o "$2" "$3" "$4"; at=$4; shift 4; "$@"; umount -n "$at"' \
    sh "$format" "$options" "$disk" "$mount" "$@"
  [ "$(tag_of LABEL)" = "$label" ] || refuse "$disk did not get the label '$label'"
}

write_record() {
  [ ! -e "$record/uuid" ] || return 0
  replace "$record/label" echo "$(tag_of LABEL)"
  replace "$record/bytes" blockdev --getsize64 "$disk"
  record_services
  replace "$record/uuid" tag_of UUID
}

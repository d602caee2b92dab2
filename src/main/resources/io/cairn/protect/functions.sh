## The functions of the steps on the server that has the data.
## Inputs: disk format mount options record resource retired services
refuse() { echo "$*" >&2; exit 1; }
tag_of() { blkid --probe --usages filesystem --match-tag "$1" --output value -- "$disk"; }
# mountpoint(1) needs stat(2), which fails on an XFS that has shut down after an I/O error.
is_mounted() { findmnt --mountpoint "$mount" > /dev/null; }
is_retired() { grep -q -F -e "$retired" /etc/fstab; }

# replace FILE COMMAND...: gives the file that output, atomically and durably
replace() {
  file=$1; shift
  mkdir -p "${file%/*}"
  [ ! -e "$file" ] || cp -p "$file" "$file.cairn-new"
  "$@" > "$file.cairn-new"
  sync "$file.cairn-new"
  mv "$file.cairn-new" "$file"
  sync --file-system "$file"
}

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

# The services, the units that are part of them, and their sockets and timers.
# shellcheck disable=SC1003,SC2020 # tr unquotes escaped names
all_units() {
  for service in $services; do
    echo "$service"
    systemctl show --property=ConsistsOf,TriggeredBy --value -- "$service"
  done | tr -s ' "\\' '\n\n\\' | grep . | sort -u
}

# After I/O errors, a service may be between two restarts.
running_units() {
  for unit in $(all_units); do
    case $(systemctl is-active -- "$unit") in active | reloading | refreshing | activating) echo "$unit" ;; esac
  done
}

require_mount() {
  for unit in $(all_units | grep '\.service$'); do
    replace "/etc/systemd/system/$unit.d/protect-$resource.conf" printf '[Unit]\nAssertPathIsMountPoint=%s\n' "$mount"
  done
}

# Saves a stop that would be in vain.
refuse_other_users() {
  is_mounted || return 0
  own=$(all_units | sed 's,^,/,')
  for pid in $(find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \( -lname "$mount" -o -lname "$mount/*" \) 2> /dev/null | cut -d / -f 3 | sort -u); do
    { group=$(cat "/proc/$pid/cgroup") && name=$(cat "/proc/$pid/comm"); } 2> /dev/null || continue
    printf '%s\n' "$group" | grep -q -F -e "$own" || refuse "$mount is in use by $name (PID $pid). No service was stopped."
  done
}

# Also false while the file system is mounted in another mount namespace.
is_closed() {
  for _ in 1 2 3 4 5; do
    case $(readlink -f "$disk") in
      /dev/dm-*) [ "$(dmsetup info --columns --noheadings --options open "$disk" | tr -d ' ')" != 0 ] || return 0 ;;
      # O_EXCL fails on a block device that is mounted or held (open(2)); perl-base is an essential package
      *) ! perl -MFcntl -e 'sysopen(F, shift, O_RDONLY | O_EXCL) or exit 1' "$disk" || return 0 ;;
    esac
    sleep 1
  done
  return 1
}

# Not by the mount unit, whose stop would spread to local-fs.target (systemd.unit(5), Requires=).
# shellcheck disable=SC2086 # lists of units
stop_and_unmount() {
  running=$(running_units)
  [ -z "$running" ] || systemctl stop -- $running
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
  replace "$record/units" all_units
  replace "$record/running" running_units
  replace "$record/enabled" echo "$(for unit in $(all_units); do [ "$(systemctl is-enabled -- "$unit")" != enabled ] || echo "$unit"; done)"
  replace "$record/uuid" tag_of UUID
}

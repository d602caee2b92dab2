#!/bin/sh
# shellcheck disable=SC2034 # a part of backup.sh, which is also checked as a whole
## Inputs: boot cluster device encrypted from home mount origin own run snapshots target volumes without

refuse() { echo "$*" >&2; exit 1; }

# Turns an $id of "latest" into that of the newest complete backup, and checks any other: for most commands an ID that
# matches nothing is only a warning (restic 0.14, cmd/restic/find.go). On failure, $said is the reason.
choose_backup() {
  said=$(at_place snapshots --json --host "$cluster" 2>&1) || { said=$(last_lines "$said"); return 1; }
  index_snapshots
  if [ "$id" = latest ]; then
    id=$(backups_that_are complete | tail -n 1 | cut -d ' ' -f 2)
    said="there is no backup of $origin"
    [ -z "$backups" ] || said="there is no complete backup of $origin; 'cairn backup list' shows the incomplete ones"
    [ -n "$id" ] || return 1
    case $backups in *incomplete) progress "the newest backup is incomplete: using $id" ;; esac
  else
    said=$(at_place cat snapshot "$id" 2>&1) || { said="there is no backup $id: $(last_lines "$said")"; return 1; }
    ! is_incomplete || progress "backup $id is incomplete"
  fi
}
short_id() { printf '%.8s' "$id"; }
is_incomplete() { printf '%s\n' "$snapshots" | grep -q "^[0-9]* $(short_id) .* incomplete\$"; }

# size_of ID [PATH]: how many bytes the backup, or that path in it, takes when it is restored.
size_of() {
  if [ -n "${2-}" ]; then
    { at_place ls --json --recursive "$1" "$2" || echo ',"size":unknown'; } | grep -o ',"size":[0-9a-z]*' |
      awk -F : '$2 == "unknown" { failed = 1 } { bytes += $2 } END { if (failed) exit 1; printf "%.0f\n", bytes }'
    return
  fi
  bytes=$(at_place stats "$1" --mode restore-size --json | grep -o '"total_size":[0-9]*' | cut -d : -f 2)
  [ -n "$bytes" ] && echo "$bytes"
}

# Sets $free to the bytes that can be written to the directory, and $limit to the limiting path or pool. df ignores a
# thin pool, and a full pool stalls all its volumes (lvmthin(7), "Data space exhaustion").
measure_free() {
  limit=$1 free=$(df --output=avail --block-size=1 -- "$1" | tail -n 1 | tr -d ' ')
  of=$(volume "$(findmnt --noheadings --nofsroot --first-only --output SOURCE --target "$1")")
  # in brackets: a cache pool
  case ${of##*/} in '' | '['*) return 0 ;; esac
  pool=${of%%/*}/${of##*/}
  read -r pool_size percent group_free monitored profile <<END
$(lvs --noheadings --units b --nosuffix --options lv_size,data_percent,vg_free,seg_monitor,lv_profile -- "$pool")
END
  in_pool=$(awk -v size="$pool_size" -v used="$percent" 'BEGIN { printf "%.0f", size * (100 - used) / 100 }')
  if [ "$monitored" = monitored ] &&
    lvmconfig --typeconfig full ${profile:+--metadataprofile "$profile"} activation/thin_pool_autoextend_threshold | grep -q '=[0-9][0-9]$'; then
    in_pool=$((in_pool + group_free))
  fi
  [ "$in_pool" -ge "$free" ] || free=$in_pool limit="thin pool $pool"
}
mebibytes() { echo "$(($1 / 1048576)) MiB"; }

unproven() {
  printf '%s\n' "$*" | tr -s '\n' ' ' | cut -c 1-300 > "$home/$layer.unproven"
  echo "$*" >&2
}

# Runs the restore test weekly, and after a failure at most every 12 hours. A backup that was only read, for lack of space,
# is not read again each night.
verify_again() {
  [ -z "$(find "$home/$layer.unproven" -mmin -720 ! -newermt '1 hour' 2> /dev/null)" ] || return 0
  proven=$(cat "$home/$layer.proven" 2> /dev/null) || :
  age=$(($(date +%s) - ${proven:-0}))
  ! grep -q -s -v '^no room to start' "$home/$layer.unproven" && [ $age -ge 0 ] && [ $age -lt 561600 ] || verify || :
}

verify() {
  unstarted='' id=latest
  choose_backup || { unproven "$said"; return 1; }
  if [ -d "$from" ]; then verify_files; else verify_device; fi || return 1
  date +%s > "$home/$layer.proven"
  [ -z "$unstarted" ] || { unproven "$unstarted"; progress "$unstarted"; return 0; }
  rm -f "$home/$layer.unproven"
  progress 'the last backup can be restored'
}

verify_device() {
  # one VM at a time, or each would count on the same free space and memory
  [ -z "$trial" ] || { exec 8> "$run/_trial.lock"; flock 8; }
  disk=$from
  [ -z "$volumes" ] || [ -z "$trial" ] || { read_layout "$from" || { unproven "$said"; return 1; }; disk=$(path_of "$boot.img"); }
  need=$(blockdev --getsize64 "$disk")
  aside=${RESTIC_CACHE_DIR%/*}/trial-$layer.img scratch=''
  rm -f -- "$aside"
  if [ -n "$trial" ] && measure_free "${aside%/*}" && [ "$((need * 2))" -ge "$free" ]; then
    unstarted="no room to start $layer, so its backup was only read: twice $(mebibytes "$need") must be free in $limit"
    trial=
  fi
  trap drop_image EXIT
  if [ -n "$trial" ] && [ -n "$encrypted" ] && ! open_scratch; then
    unproven "no encrypted space could be set up for the restore test: $(last_lines "$said")"
    drop_image
    trap - EXIT
    return 1
  fi
  progress "reading the last backup of $layer"
  if is_readable; then start_copy
  else unproven "the last backup could not be read completely, or differs in size from $from"; false; fi
  result=$?
  drop_image
  trap - EXIT
  return $result
}

is_readable() {
  if [ -n "$volumes" ]; then take_volumes; else [ "$(at_place dump "$id" "/$layer.img" | take_image)" = "$need" ]; fi
}

# Turns the file $aside into a file system under a random key that only the kernel has, and moves $aside into it
# (cryptsetup(8), "Passphrase processing for PLAIN mode"). On failure, $said is the reason.
#
# Directly on dm-crypt the image could not be sparse, since a hole decrypts to noise, and udev would scan the guest's disk.
# A kill needs no cleanup: the mount ends with this mount namespace, the mapping with the mount (cryptsetup-close(8),
# --deferred), and cryptsetup's loop device, which alone holds the file, with the mapping (lib/utils_loop.c, LO_FLAGS_AUTOCLEAR).
open_scratch() {
  # _trial.lock protects the mapping. Its name has no hyphen, so it is not that of a logical volume.
  scratch=$run/_scratch
  # left by a kill before the deferred close
  close_scratch
  said=$({
    # the margin is for ext4's metadata
    (umask 077; truncate --size=$(((need + need / 32) / 1048576 + 64))M -- "$aside") &&
      # fails if the name is in use, so mkfs gets no other device than this new one
      cryptsetup open --batch-mode --type plain --cipher aes-xts-plain64 --key-size 512 --key-file /dev/urandom "$aside" cairn_trial &&
      mkfs.ext4 -q -b 4096 -m 0 -T largefile4 -O ^has_journal -E nodiscard /dev/mapper/cairn_trial &&
      mkdir -p "$scratch" &&
      mount -t ext4 -o noinit_itable /dev/mapper/cairn_trial "$scratch" &&
      cryptsetup close --deferred cairn_trial &&
      rm -- "$aside"
  } 2>&1 < /dev/null) || return 1
  aside=$scratch/$layer.img
}
close_scratch() {
  umount "$scratch" 2> /dev/null || :
  cryptsetup close cairn_trial > /dev/null 2>&1 || :
}

# The image goes first, or the unmount would write out its dirty pages while a failover waits.
drop_image() {
  rm -f -- "$aside" "$run/$layer.nvram"
  [ -z "$scratch" ] || close_scratch
}

# Prints the size of the image, and saves the image if it is to be started.
take_image() {
  [ -n "$trial" ] || { wc -c; return; }
  (umask 077; dd of="$aside" bs=1M iflag=fullblock conv=sparse status=none) && stat --format=%s -- "$aside"
}

start_copy() {
  [ -n "$trial" ] || return 0
  progress 'starting the restored copy without a network'
  said=$(copy=$aside nvram=$(ls "$run/$layer.nvram" 2> /dev/null) sh -eu -c "$trial" 2>&1) || { unproven "$(last_lines "$said")"; return 1; }
}

# The copy stays in the file system itself, and so is encrypted if that is. restic's cache on the system disk has only
# encrypted files, as read from the repository (its doc/cache.rst).
verify_files() {
  mount_private || { unproven "$said"; return 1; }
  aside=$own/trial
  rm -r -f -- "$aside"
  need=$(size_of "$id") || { unproven 'the last backup cannot be read'; return 1; }
  # the services on this file system may need space at any moment
  measure_free "$from"
  [ "$((need * 2))" -lt "$free" ] ||
    { unproven "no room to restore $(mebibytes "$need") for the restore test: twice as much must be free in $limit"; return 1; }
  said=$(mkdir --mode=0700 -- "$aside" 2>&1) || { unproven "$said"; return 1; }
  trap 'rm -r -f -- "$aside"' EXIT
  progress "restoring the last backup of $layer to a temporary directory: $(mebibytes "$need")"
  result=0
  said=$(at_place restore "$id" --target "$aside" --verify 2>&1) || { unproven "$(last_lines "$said")"; result=1; }
  [ $result != 0 ] || { compare_with_source && start_copy; } || result=1
  rm -r -f -- "$aside"
  trap - EXIT
  return $result
}

# --verify compares only with the backup. There is a count of the source only if it was a snapshot, and not from earlier versions.
compare_with_source() {
  had=$(sed -n 's/^source //p' "$aside$home/$layer.inventory" 2> /dev/null) || :
  [ -n "$had" ] || return 0
  got=$(find "$aside$from" -type f -printf '%s\n' | sum_up)
  [ "$got" = "$had" ] || { unproven "the source had $had, the restored copy has $got"; return 1; }
}

restore() {
  choose_backup || refuse "$said"
  mkdir -p -- "${target%/*}/"
  mkdir --mode=0700 -- "$target"
  open_private "${target%/*}" "${target##*/}" || refuse "$said"
  set --
  [ -z "$path" ] || set -- --include "$(pattern "$path")"
  at_place restore "$id" --target "$own/." "$@" || { rmdir -- "$target" 2> /dev/null; exit 1; }
  # restic succeeds even if nothing matches
  ! rmdir -- "$target" 2> /dev/null || refuse "$path is not in that backup; give its absolute path"
}

# restic treats a path as a pattern (Go's filepath.Match); * and ? also match themselves.
pattern() { printf '%s\n' "$1" | sed 's/[[\\]/\\&/g'; }

# An in-place restore first fetches the files into the same file system, while it stays in use. The swap then only
# renames: if it is interrupted at any point, the next call resumes it.
fetch() {
  open_work
  # earlier versions wrote only "out"
  if [ -e "$work/begun" ] || [ -e "$work/out" ]; then
    progress 'completing an interrupted restore'
    wanted=$path path=$(cat "$work/path")
    swap
    path=$wanted
  fi
  rm -r -f -- "$work"
  choose_backup || refuse "$said"
  # a backup of another layer name is accepted if it has the same mount point: $said is its description
  case $backups in *" $(short_id) "*) ;; *) case $said in *"\"$mount\""*) ;; *) refuse "$id is not a backup of $mount" ;; esac ;; esac
  need=$(size_of "$id" "$path")
  measure_free "$mount"
  [ "$need" -lt "$free" ] || refuse "the restore needs $(mebibytes "$need"), and $(mebibytes "$free") are free in $limit"
  mkdir --mode=0700 -- "$work"
  # a partial copy would take the free space of everything else in the file system
  trap 'rm -r -f -- "$work"' EXIT
  [ "$(stat --file-system --format=%T -- "$mount")" != btrfs ] || prepare_btrfs
  progress "restoring $layer"
  at_place restore "$id" --target "$work/files" --include "${path:-$mount}"
  (cd -P "$work/files" && descend "${path:+${path%/*}}" && [ -e "$work/files${path:-$mount}" ]) 2> /dev/null ||
    refuse "${path:-$mount} is not in that backup"
  printf '%s' "$path" > "$work/path"
  date --utc +%Y%m%dT%H%M%SZ > "$work/whole"
  sync --file-system -- "$work"
  trap - EXIT
}

open_work() {
  case $path in '' | "$mount"/?*) ;; *) refuse "$path is not below $mount" ;; esac
  open_private "$mount" .cairn || refuse "$said"
  work=$own/restore
  [ ! -e "$work" ] || is_roots "$work" || refuse "$mount/.cairn/restore is not a directory that only root can write to; delete it"
}

# restic saves neither subvolumes nor inode flags (its doc/040_backup.rst, "Backing up special items and metadata"), but
# restores into existing directories.
prepare_btrfs() {
  # rename(2) has to write to a directory that it moves into another
  [ -n "$path" ] || for each in "$mount"/* "$mount"/.[!.]*; do
    [ "$(stat --format=%i -- "$each" 2> /dev/null)" != 256 ] || [ "$(btrfs property get -t subvol "$each" ro)" != ro=true ] ||
      refuse "$each is a read-only subvolume, which cannot be moved aside; delete it, or: btrfs property set $each ro false"
  done
  at_place ls "$id" "$mount/lxc" "$mount/machines" "$home" > "$work/listed"
  : > "$work/inventory"
  ! grep -q -F -x -- "$home/$layer.inventory" "$work/listed" || at_place dump "$id" "$home/$layer.inventory" > "$work/inventory"
  {
    sed -n 's/^subvolume //p' "$work/inventory"
    # a container's root must be a subvolume, whichever file system it was backed up from
    while IFS= read -r each; do
      case $each in "$mount"/lxc/*) printf '%s/rootfs\n' "${each#"$mount/"}" ;; esac
    done < "$work/listed"
  } | sort -u | while IFS= read -r each; do
    case $mount/$each/ in "${path:-$mount}"/*) ;; *) continue ;; esac
    each=$work/files$mount/$each
    mkdir -p -- "${each%/*}"
    btrfs --quiet subvolume create "$each" > /dev/null
  done
  # a file takes No_COW from its directory when it is created, and cannot get it later (chattr(1))
  if grep -q -F -x -- "$mount/machines" "$work/listed"; then
    mkdir -p -- "$work/files$mount/machines"
    chattr +C -- "$work/files$mount/machines"
  fi
}

# move_below FROM TO PATH: moves FROM/PATH to TO/PATH, if the source exists and the target does not.
move_below() (
  cd -P -- "$1" || exit 1
  descend "${3%/*}" && { [ -e "./${3##*/}" ] || [ -L "./${3##*/}" ]; } || exit 0
  exec 6< .
  cd -P -- "$2" || exit 1
  descend "${3%/*}" create || refuse "$mount${3%/*} is not a directory, or is behind a symbolic link"
  [ -e "./${3##*/}" ] || mv -T -- "/proc/self/fd/6/${3##*/}" "./${3##*/}"
)

swap() {
  open_work
  [ -e "$work/whole" ] && [ "$(cat "$work/path")" = "$path" ] || refuse 'no fetched backup is ready to be swapped in'
  name=before-restore-$(tr -c -d 0-9TZ < "$work/whole")
  kept=$own/$name fetched=$work/files$mount
  mkdir -p -- "$kept"
  if [ -n "$path" ]; then
    inner=${path#"$mount"}
    (cd -P -- "$mount" && descend "${inner%/*}" create) || refuse "${path%/*} is not a directory, or is behind a symbolic link"
    : > "$work/begun"
    [ -e "$work/out" ] || move_below "$mount" "$kept" "$inner"
    : > "$work/out"
    move_below "$fetched" "$mount" "$inner"
    [ ! -e "$fetched$inner" ] || refuse "$path is in the way of the restored files; move it away, and restore again"
  else
    : > "$work/begun"
    [ -e "$work/out" ] || find "$mount" -mindepth 1 -maxdepth 1 ! -name .cairn ! -name lost+found -exec mv -t "$kept" -- {} +
    : > "$work/out"
    find "$fetched" -mindepth 1 -maxdepth 1 ! -name lost+found -exec mv -t "$mount" -- {} +
    # paths that the cluster file excludes from backups are preserved
    printf '%s\n' "$without" | while IFS= read -r each; do
      [ -z "$each" ] || move_below "$kept" "$mount" "${each#"$mount"}"
    done
    # for an empty directory this copies owner, mode, ACLs and extended attributes
    rm -r -f -- "$fetched/lost+found"
    cp --archive --no-target-directory -- "$fetched" "$mount"
  fi
  sync --file-system -- "$mount"
  # markers first, or an interruption would leave them without the files needed to resume
  rm -f -- "$work/begun" "$work/out"
  rm -r -f -- "$work"
  progress "the previous files are in $mount/.cairn/$name"
}

choose_complete_backup() {
  rm -f "$run/$layer.found" "$run/$layer.unread"
  asked=$id
  choose_backup || refuse "$said"
  ! is_incomplete || refuse "backup $id is incomplete, and is not written to $device; --to restores the part that was saved"
}

# Reads the whole image before anything is stopped or overwritten; restic checks each blob against its hash as it does.
find_image() {
  choose_complete_backup
  progress "reading backup $id of $origin"
  bytes=$({ at_place dump "$id" "/$origin.img" || : > "$run/$layer.unread"; } | wc -c)
  [ ! -e "$run/$layer.unread" ] && [ "$bytes" -gt 0 ] || refuse "backup $id has no image of $origin, or it cannot be read"
  must_fit
  echo "$asked $device $id $bytes" > "$run/$layer.found"
}
must_fit() { [ "$bytes" -le "$(blockdev --getsize64 "$device")" ] || refuse "the backup is larger than $device"; }

# The first 4 KiB of a device while it is restored. The mark is on the device, so that it moves with the data in a failover.
# It follows a sector of zeros, where a partition table would be.
restore_mark() { { head -c 512 /dev/zero; echo 'Cairn: the restore of this device is not finished'; cat /dev/zero; } 2> /dev/null | head -c 4096; }
# Direct I/O, like the VM that may be using it.
is_half_written() { [ "$(dd if="$1" bs=4096 count=1 iflag=direct status=none | cksum)" = "$(restore_mark | cksum)" ]; }

# A backup of a half written device would become the latest.
await_backup() {
  exec 8> "$run/$layer.lock"
  flock --nonblock 8 || { progress "a backup of $layer is running: waiting for it to finish"; flock 8; }
}

write() {
  await_backup
  # use the backup that was checked, even if there is a newer one by now
  [ "$(cut -d ' ' -f 1,2 "$run/$layer.found" 2> /dev/null)" = "$id $device" ] || find_image
  read -r _ _ id bytes < "$run/$layer.found"
  rm -f "$run/$layer.found" "$run/$layer.unread"
  must_fit
  head=$run/$layer.head
  progress "writing backup $id of $origin to $device"
  { at_place dump "$id" "/$origin.img" || : > "$run/$layer.unread"; } | write_body
  [ ! -e "$run/$layer.unread" ] || refuse 'the backup could not be read completely'
  write_head
}

# The first MiB is kept in the file $head and written last, and its first 4 KiB last of all: nothing boots from a half-written
# disk, or mounts it.
write_body() {
  first=$((bytes < 1048576 ? bytes : 1048576))
  (umask 077; head -c $first > "$head")
  [ "$(stat --format=%s "$head")" = $first ] || refuse "backup $id cannot be read any more: nothing was written to $device"
  restore_mark | write_sparsely 0
  head -c $first /dev/zero | tail -c +4097 | write_sparsely 4096
  write_sparsely $first
}
write_head() {
  tail -c +4097 "$head" | write_sparsely 4096
  head -c 4096 "$head" | write_sparsely 0
  rm -f "$head"
}

# write_sparsely OFFSET: copies standard input to $device, skipping zero blocks that are already zero there. A thin volume
# allocates whatever is written, in chunks of 64 KiB or more (lvmthin(7)). dd's conv=sparse would leave old data in place
# of zeros, and a discard need not zero anything (blkdiscard(8)). perl-base is essential in Debian and Ubuntu.
write_sparsely() {
  perl -e '
    use strict;
    use IO::Handle;
    my ($path, $offset) = @ARGV;
    open(my $device, "+<:raw", $path) or die "$path: $!\n";
    binmode STDIN;
    while (1) {
      my $length = read(STDIN, my $new, 65536) // die "the image: $!\n";
      last if $length == 0;
      my $old = "";
      sysseek($device, $offset, 0) and sysread($device, $old, $length) if $new eq "\0" x $length;
      if ($old ne $new) {
        sysseek($device, $offset, 0) and syswrite($device, $new) == $length or die "$path at byte $offset: $!\n";
      }
      $offset += $length;
    }
    $device->sync and close $device or die "$path: $!\n";
  ' "$device" "$1"
}

enter_bucket() {
  umask 077
  layer=bucket access=$access.new
  cat > "$access"
  # a key that cannot open the repository must not replace one that can
  open_place
  sync "$access"
  mv "$access" "${access%.new}"
  rm -f "$home/bucket.error"
}

# An existing repository is encrypted with a password that only the administrator knows.
adopt() {
  umask 077
  cat > "$home/password.new"
  if cmp -s "$home/password.new" "$home/password"; then rm "$home/password.new"; return; fi
  said=$(RESTIC_PASSWORD_FILE=$home/password.new at_place cat config 2>&1) || {
    rm "$home/password.new"
    echo "$said" | grep -v '^$' | tail -n 2 >&2
    exit 1
  }
  : > "$home/made"
  date +%s > "$home/adopted"
  sync "$home/password.new"
  mv "$home/password.new" "$home/password"
}

#!/bin/sh
# shellcheck disable=SC2034,SC2154 # a part of backup.sh, which is also checked as a whole

# How many bytes the backup takes when it is restored.
size_of() {
  bytes=$(of_layer stats "$1" --mode restore-size --json | grep -o '"total_size":[0-9]*' | cut -d : -f 2)
  [ -n "$bytes" ] && echo "$bytes"
}
room_at() { df --output=avail --block-size=1 -- "$1" | tail -n 1 | tr -d ' '; }
mebibytes() { echo "$(($1 / 1048576)) MiB"; }

unproven() {
  printf '%s\n' "$*" | tr -s '\n' ' ' | cut -c 1-300 > "$home/$layer.unproven"
  echo "$*" >&2
}

# Each week, and after one that did not work. What was only read is not read anew each night.
verify_again() {
  proven=$(cat "$home/$layer.proven" 2> /dev/null) || :
  age=$(($(date +%s) - ${proven:-0}))
  ! grep -q -s -v '^no room to start' "$home/$layer.unproven" && [ $age -ge 0 ] && [ $age -lt 561600 ] || verify || :
}

verify() {
  unstarted=''
  if [ -d "$from" ]; then verify_files; else verify_device; fi || return 1
  date +%s > "$home/$layer.proven"
  [ -z "$unstarted" ] || { unproven "$unstarted"; progress "$unstarted"; return 0; }
  rm -f "$home/$layer.unproven"
  progress 'the last backup can be restored'
}

verify_device() {
  # one machine at a time, or each would count on the same free room and memory
  [ -z "$trial" ] || { exec 8> "$run/_trial.lock"; flock 8; }
  need=$(blockdev --getsize64 "$from")
  aside=${RESTIC_CACHE_DIR%/*}/trial-$layer.img
  rm -f -- "$aside"
  if [ -n "$trial" ] && [ "$((need * 2))" -ge "$(room_at "${aside%/*}")" ]; then
    unstarted="no room to start $layer, so its backup was only read: twice $(mebibytes "$need") would have to be free in ${aside%/*}"
    trial=
  fi
  trap 'rm -f -- "$aside"' EXIT
  progress "reading the last backup of $layer"
  got=$(of_layer dump latest "/$layer.img" | take_image)
  if [ "$got" = "$need" ]; then start_copy
  else unproven "the last backup could not be read to its end, or is of another size than $from"; false; fi
  result=$?
  rm -f -- "$aside"
  trap - EXIT
  return $result
}

# Prints how long it is, and keeps it where it is to be started.
take_image() {
  [ -n "$trial" ] || { wc -c; return; }
  (umask 077; dd of="$aside" bs=1M iflag=fullblock conv=sparse status=none) && stat --format=%s -- "$aside"
}

start_copy() {
  [ -n "$trial" ] || return 0
  progress 'starting what is in it, without a network'
  said=$(copy=$aside sh -eu -c "$trial" 2>&1) || { unproven "$(last_lines "$said")"; return 1; }
}

verify_files() {
  aside=$from/.cairn/trial
  rm -r -f -- "$aside"
  need=$(size_of latest) || { unproven 'the last backup cannot be read'; return 1; }
  # what is in use there may need room at any moment
  [ "$((need * 2))" -lt "$(room_at "$from")" ] ||
    { unproven "no room to restore $(mebibytes "$need") aside: twice as much would have to be free in $from"; return 1; }
  install --directory --mode=0700 -- "$from/.cairn" "$aside"
  trap 'rm -r -f -- "$aside"' EXIT
  progress "restoring the last backup of $layer aside: $(mebibytes "$need")"
  result=0
  said=$(of_layer restore latest --target "$aside" --verify 2>&1) || { unproven "$(last_lines "$said")"; result=1; }
  [ $result != 0 ] || start_copy || result=1
  rm -r -f -- "$aside"
  trap - EXIT
  return $result
}

restore() {
  mkdir -p -- "${target%/*}/"
  mkdir -- "$target"
  set --
  [ -z "$path" ] || set -- --include "$(pattern "$path")"
  of_layer restore "$id" --target "$target" "$@" || { rmdir -- "$target" 2> /dev/null; exit 1; }
  # restic is content where it finds nothing
  ! rmdir -- "$target" 2> /dev/null || { echo "$path is not in that backup; name it by its whole path" >&2; exit 1; }
}

# restic takes a path for a pattern (Go's filepath.Match); * and ? stand for themselves, too.
pattern() { printf '%s\n' "$1" | sed 's/[[\\]/\\&/g'; }

# What is restored in its place is first fetched into the same file system, while all is in use. Then renaming is
# enough: wherever that is cut off, the next call goes on.
fetch() {
  own=$mount/.cairn/restore
  if [ -e "$own/out" ]; then
    progress 'ending a restore that was cut off'
    wanted=$path path=$(cat "$own/path")
    swap
    path=$wanted
  fi
  rm -r -f -- "$own"
  if [ -z "$path" ]; then
    need=$(size_of "$id")
    [ "$need" -lt "$(room_at "$mount")" ] || {
      echo "restored it takes $(mebibytes "$need"), and $(mebibytes "$(room_at "$mount")") are free in $mount" >&2
      exit 1
    }
  fi
  install --directory --mode=0700 -- "$mount/.cairn" "$own"
  if [ "$(stat --file-system --format=%T -- "$mount")" = btrfs ]; then
    # the root of a container is a subvolume, of which restic knows nothing
    of_layer ls "$id" "$mount/lxc" > "$run/$layer.ls" 2> /dev/null || :
    grep "^$mount/lxc/[^/]*\$" "$run/$layer.ls" | while IFS= read -r container; do
      case $path in '' | "$container") ;; *) continue ;; esac
      mkdir -p -- "$own/files$container"
      btrfs --quiet subvolume create "$own/files$container/rootfs" > /dev/null
    done
  fi
  progress "restoring $layer"
  of_layer restore "$id" --target "$own/files" --include "${path:-$mount}"
  [ -e "$own/files${path:-$mount}" ] || { echo "${path:-$mount} is not in that backup" >&2; exit 1; }
  printf '%s' "$path" > "$own/path"
  date --utc +%Y%m%dT%H%M%SZ > "$own/whole"
  sync --file-system -- "$own"
}

swap() {
  own=$mount/.cairn/restore
  [ -e "$own/whole" ] || { echo 'nothing was fetched to take its place' >&2; exit 1; }
  kept=$mount/.cairn/before-restore-$(cat "$own/whole")
  inner=${path#"$mount"}
  mkdir -p -- "$kept${inner%/*}"
  if [ -n "$path" ]; then
    [ -e "$own/out" ] || [ ! -e "$path" ] || mv -T -- "$path" "$kept$inner"
    : > "$own/out"
    mkdir -p -- "${path%/*}"
    [ ! -e "$own/files$path" ] || mv -T -- "$own/files$path" "$path"
  else
    [ -e "$own/out" ] || find "$mount" -mindepth 1 -maxdepth 1 ! -name .cairn ! -name lost+found -exec mv -t "$kept" -- {} +
    : > "$own/out"
    find "$own/files$mount" -mindepth 1 -maxdepth 1 ! -name lost+found -exec mv -t "$mount" -- {} +
    # what the file leaves out of backups stays as it is
    printf '%s\n' "$without" | while IFS= read -r each; do
      [ -n "$each" ] && [ -e "$kept${each#"$mount"}" ] && [ ! -e "$each" ] || continue
      mkdir -p -- "${each%/*}"
      mv -T -- "$kept${each#"$mount"}" "$each"
    done
  fi
  sync --file-system -- "$mount"
  rm -r -f -- "$own"
  progress "what was there is in $kept"
}

# Asked before anything is stopped, and again before anything is written over.
find_image() {
  need=$(size_of "$id") || { echo "there is no backup $id of $layer, or it cannot be read" >&2; exit 1; }
  [ "$need" -le "$(blockdev --getsize64 "$device")" ] || { echo "the backup is larger than $device" >&2; exit 1; }
}

# Its beginning comes last: what was cut off holds no disk that anything would start from.
write() {
  find_image
  rm -f "$run/$layer.short"
  head -c 1048576 /dev/zero | dd of="$device" conv=fsync status=none
  progress "writing $layer to $device"
  { of_layer dump "$id" "/$layer.img" || : > "$run/$layer.short"; } | {
    head -c 1048576 > "$run/$layer.head"
    dd of="$device" bs=1M seek=1 iflag=fullblock conv=fsync status=none
  }
  [ ! -e "$run/$layer.short" ] || { echo 'the backup could not be read to its end' >&2; exit 1; }
  dd if="$run/$layer.head" of="$device" conv=fsync status=none
  rm -f "$run/$layer.head"
}

enter_bucket() {
  umask 077
  layer=bucket access=$home/bucket.new
  cat > "$access"
  # a key that does not open it must not take the place of one that does
  open_place
  sync "$access"
  mv "$access" "$home/bucket"
  rm -f "$home/bucket.error"
}

# What is there already was written with a password that only a person knows.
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

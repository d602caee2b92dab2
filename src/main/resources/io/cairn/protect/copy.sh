## The functions that copy directories into new file systems, and back. They follow services.sh.
## Inputs: entries mounts record resource scratch
# The file in a new file system that no service has used yet.
marker=.cairn-copy

# for_each FUNCTION: the entries are words FORMAT:DEVICE:DIRECTORY
for_each() {
  for entry in $entries; do
    format=${entry%%:*} disk=${entry#*:} directory=${entry##*:}
    disk=${disk%:*} kept=$directory.before-cairn returned=$directory.cairn-undo
    list=$record/list$(echo "$directory" | tr / :)
    "$1"
  done
}

# mounted COMMAND...: with the new file system at $scratch. No mount is left after an interruption, and a comparison
# reads from the device.
mounted() {
  mkdir -p "$scratch"
  # shellcheck disable=SC2016 # the inner shell expands them
  unshare --mount --propagation private sh -ec 'mount -n -t "$1" "$2" "$3"; at=$3; shift 3; "$@"; umount -n "$at"' \
    sh "$format" "$disk" "$scratch" "$@"
}

transfer() {
  mounted rsync --archive --hard-links --acls --xattrs --sparse --numeric-ids --one-file-system --modify-window=-1 \
    --exclude="/$marker" "$@" "$from/" "$to/"
}

# Judges by size and time. --inplace would also write to a file that is no longer a hard link (rsync(1), --hard-links).
mirror() { transfer --delete; }

# Judges the changed files by their content, and replaces those that differ.
compare() { transfer --checksum --from0 --files-from="$list.changed" --ignore-missing-args --itemize-changes > "$list.replaced"; }
was_equal() { ! grep -q '^>f' "$list.replaced"; }

# No write preserves the ctime (inode(7)), and the inode shows a renamed directory. rsync skips names that begin with #.
take_inventory() { # FILE
  status=0
  mounted find "$from" -mindepth 1 -xdev -ignore_readdir_race -printf '%i %C@ ./%P\0' > "$1" || status=$?
  LC_ALL=C sort --zero-terminated --temporary-directory="$record" --output="$1" "$1" && return $status
}

list_changes() {
  touch "$list.seen"
  LC_ALL=C comm --zero-terminated -13 "$list.seen" "$list.now" > "$list.new"
  cut --zero-terminated -d ' ' -f 3- "$list.new" > "$list.changed"
}

# rsync(1), "Exit values": 24 is for files that have vanished, and 23 also for one that has shrunk.
while_in_use() { "$@" || [ $? = 24 ]; }

# A file that the inventory misses counts as changed in the next round.
catch_up() {
  for _ in 1 2 3; do
    take_inventory "$list.now" 2> /dev/null || true
    # After this, each write gives a later ctime: also one to a mapped page, which faults only once it is clean (mmap(2)).
    sleep 1
    mounted sync --file-system "$from"
    list_changes
    progress "copying $directory"
    while_in_use mirror || continue
    progress "comparing $directory"
    while_in_use compare || continue
    mounted sync --file-system "$to"
    mv "$list.now" "$list.seen"
    return 0
  done
  refuse "$directory could not be copied. No service was stopped."
}

copy_rest() {
  progress "copying and comparing the rest of $directory"
  take_inventory "$list.now"
  list_changes
  mirror
  compare
  was_equal || { mirror; compare; }
  was_equal || refuse "The copy of $directory differs: $(head -n 3 "$list.replaced")"
  mounted sync --file-system "$to"
  take_inventory "$list.new"
  cmp -s "$list.now" "$list.new" || refuse "Another program writes to $directory while its services are stopped."
}

# The copy deletes all that the directory lacks.
claim() {
  # shellcheck disable=SC2016 # the inner shell expands them
  mounted sh -c '[ -e "$1/$2" ] || { [ -z "$(ls -A --ignore=lost+found "$1")" ] && : > "$1/$2"; }' sh "$scratch" "$marker" ||
    refuse "$disk cannot be mounted, or has files other than an unused copy of $directory."
}

unclaim() { mounted rm -f "$scratch/$marker"; }

# Its size may have been raised after a copy that did not fit.
fill_device() { case $format in xfs) mounted xfs_growfs "$scratch" ;; *) mounted resize2fs "$disk" ;; esac > /dev/null 2>&1 || true; }

copy_all() {
  claim
  fill_device
  rm -f "$list.seen"
  copy_changes
}

copy_changes() { from=$directory to=$scratch; catch_up; }

copy_kept() {
  holders=$({ users_of "$kept"; grep -l -s -F " $kept/" /proc/[0-9]*/maps | cut -d / -f 3; } | xargs)
  [ -z "$holders" ] || refuse "$directory is still in use, by PID $holders."
  claim
  from=$kept to=$scratch
  copy_rest
}

# A directory that the cluster file has lost would stay renamed.
refuse_other_directories() {
  [ "$(cat "$record/directories")" = "$mounts" ] || refuse "This has begun with $(cat "$record/directories"). Restore the file systems in the cluster file."
}

refuse_kept() { [ ! -e "$kept" ] || refuse "$kept exists already. No service was stopped."; }

set_aside() {
  [ -e "$kept" ] || mv --no-target-directory -- "$directory" "$kept"
  mkdir -p "$directory"
  chattr +i -- "$directory"
  [ -z "$(ls -A "$directory")" ] || refuse "Both $directory and $kept have files."
  sync --file-system "$kept"
}

# move_in DIRECTORY: in place of the empty mount point
move_in() {
  [ -e "$1" ] || return 0
  [ ! -e "$directory" ] || { chattr -i -- "$directory"; rmdir -- "$directory"; }
  mv --no-target-directory -- "$1" "$directory"
  sync --file-system "$directory"
}

put_back() { move_in "$kept"; }

# The old file system has the node's own files, and keeps a twentieth of the free space.
copy_all_back() {
  mkdir -p "$returned"
  needed=$(mounted du --summarize --one-file-system -k "$scratch")
  there=$(du --summarize --one-file-system -k "$returned")
  needed=$((${needed%%[!0-9]*} - ${there%%[!0-9]*})) free=$(df --output=avail -k "$returned" | tail -n 1)
  [ "$needed" -lt $((free - free / 20)) ] ||
    refuse "$returned needs $((needed / 1024)) MiB, and $((free / 1024)) MiB are free. Remove $kept, if it still exists."
  rm -f "$list.seen"
  copy_changes_back
}

copy_changes_back() { from=$scratch to=$returned; catch_up; }

copy_rest_back() {
  is_closed || refuse "$disk is still mounted, perhaps in the mount namespace of a container."
  from=$scratch to=$returned
  copy_rest
}

move_back() { move_in "$returned"; }

remove_drop_ins() { rm -f /etc/systemd/system/*.d/"protect-$resource.conf"; }

cancel_switch() {
  for_each put_back
  remove_drop_ins
  systemctl daemon-reload
  start_recorded_services
  rm "$record/switching"
  sync --file-system "$record"
}

#!/bin/sh
# shellcheck disable=SC2034 # a part of backup.sh, which is also checked as a whole
## Inputs: access account at backups cluster folder from go_on home keep layer login own run snapshots tag to verb volumes

# Saves the error for 'cairn status'.
fail() {
  printf '%s\n' "$*" | tr -s '\n' ' ' | cut -c 1-300 > "$home/$layer.error"
  echo "$*" >&2
  explained=yes
  exit 1
}
# note_exit STATUS: a command that ends the script by "set -e" must not leave 'cairn status' healthy either.
note_exit() {
  [ "$1" = 0 ] || [ -n "${explained-}" ] ||
    echo "a command failed with exit status $1; to see which: cairn backup run $layer" > "$home/$layer.error" || :
}
last_lines() { printf '%s\n' "$1" | grep -v '^$' | tail -n 3; }
try() { said=$("$@" 2>&1) || fail "$(last_lines "$said")"; }

# Two concurrent runs of restic init would corrupt the repository: the node whose mkdir succeeds initializes it.
make_place() {
  # a bucket has no exclusive create, so one node initializes the repository when the access key is set
  # (likewise on a REST server, which has no mkdir)
  case $to in s3:* | rest:*)
    [ "$verb" = bucket ] || fail "there is no repository at $to yet: cairn backup ${access##*/}"
    try at_place init
    return ;;
  esac
  if making=$(change_folder mkdir 2>&1); then
    try at_place init
    change_folder rmdir || :
    return
  fi
  progress 'another node is initializing the repository'
  waited=0
  until at_place cat config > /dev/null 2>&1; do
    [ $waited -lt 24 ] || fail "no node has initialized the repository: $(last_lines "$making"); if $folder/.making exists, delete it"
    waited=$((waited + 1)); sleep 5
  done
}
# shellcheck disable=SC2086
change_folder() {
  case $to in
    sftp:*) printf '%s\n' "-mkdir $folder" "$1 $folder/.making" | sftp -q -b - $login "$account" ;;
    *) "$1" "$to/.making" ;;
  esac
}

# The repository is initialized once. If it disappears, an administrator must investigate: a new one would hide the loss.
open_place() {
  # removes a lock left by a dead node once it is half an hour old
  said=$(at_place unlock 2>&1) && { : > "$home/made"; return; }
  case $said in
    *signature* | *'Access Key'* | *Forbidden* | *enied*) fail "$(last_lines "$said")" ;;
    # restic begins with these words whatever the cause, an outage too (cmd/restic/global.go, open)
    *'unable to open config file'*'does not exist'* | *'unable to open config file'*'no such file or directory'*)
      [ ! -e "$home/made" ] || fail "the repository at $to has disappeared; to start a new one: rm $home/made"
      make_place
      : > "$home/made" ;;
    *'(401)'*) fail 'the REST server refuses the user or the password: cairn backup login' ;;
    *'wrong password'*)
      # new nodes need the credentials before they can be given the password
      [ "$verb" != bucket ] || return 0
      fail "the backups at $to have a different password; to adopt them: cairn backup key --set" ;;
    *) fail "$(last_lines "$said")" ;;
  esac
}

# $last: start time of the newest complete backup; $newest: of any backup. One dated in the future is ignored, or no backup
# would be due until then.
look() {
  said=$(at_place snapshots --json --host "$cluster" 2> /dev/null) && : > "$home/made" ||
    { open_place; try at_place snapshots --json --host "$cluster"; }
  index_snapshots
  now=$(date +%s) last=0 newest=0 ahead=''
  while read -r stamp _ state; do
    [ -n "$stamp" ] || continue
    if [ "$stamp" -gt $((now + 3600)) ]; then ahead=$stamp; continue; fi
    newest=$stamp
    [ "$state" != complete ] || last=$stamp
  done <<END
$backups
END
  echo "$ahead" > "$home/$layer.ahead"
}

# The marker has a unique name: restic's forget groups by host and path by default, and so keeps each marker.
mark_complete() {
  said=$(echo "$layer" | at_place backup --host "$cluster" --tag "_complete:$run_id" --force \
    --stdin --stdin-filename "complete-$run_id" 2>&1)
}

# Lists again, strictly: restic omits a snapshot that it cannot read (cmd/restic/find.go), and without its marker a good backup
# would be deleted as incomplete.
list_all() {
  said=$(at_once snapshots --json --host "$cluster" 2> "$run/$layer.unlisted") &&
    ! grep -q -i -e 'could not load' -e 'ignoring' "$run/$layer.unlisted" || { cat "$run/$layer.unlisted"; return 1; }
  index_snapshots
}

# Deletes orphaned markers, except recent ones: those may have been listed without their backup.
forget_markers() {
  list_all || return 1
  unused=$(printf '%s\n' "$snapshots" | awk -v before=$((now - 86400)) '
    { used[",_incomplete:" $2 ","] = used[",_complete:" $4 ","] = 1 }
    $3 ~ /^,_(in)?complete:/ && $1 < before { marker[$2] = $3 }
    END { for (id in marker) if (!(marker[id] in used)) print id }')
  # shellcheck disable=SC2086
  [ -z "$unused" ] || at_once forget $unused
}

# Incomplete backups are kept as long as daily ones. Until then restic could keep one of them as the last of its day, week
# or month and delete the complete one before it (doc/060_forget.rst): so nothing of those months is deleted meanwhile.
# shellcheck disable=SC2086
forget_old() {
  days=$(printf '%s\n' "$keep" | sed -n 's/.*--keep-daily \([0-9]*\).*/\1/p')
  [ "${days:-0}" -ge 2 ] || days=2
  within=2 expired=''
  list_all || return 1
  while read -r stamp each; do
    [ -n "$stamp" ] || continue
    if [ "$stamp" -ge $((now - days * 86400)) ]; then within=$((days + 32))
    else expired="$expired $each"; fi
  done <<END
$(backups_that_are incomplete)
END
  [ -z "$expired" ] || at_once forget $expired || return 1
  at_once forget --host "$cluster" --tag "$tag" --tag "_$layer" --group-by host,tags --keep-within "${within}d" $keep --prune &&
    forget_markers
} > "$out" 2>&1

# Pruning needs the exclusive lock and reads the list of all files: once a day is enough.
is_thinned() {
  thinned="$(date +%F) $to $keep"
  [ "$(cat "$home/$layer.thinned" 2> /dev/null)" = "$thinned" ]
}

thin_out() {
  # if it is the local clock that is wrong, the new backup would count as an old one
  [ -z "$ahead" ] || { progress 'a backup is dated in the future: pruning is skipped until that is fixed'; return; }
  ! is_thinned || return 0
  out=$run/$layer.out
  if forget_old || { grep -q 'already locked' "$out" && at_place unlock > /dev/null 2>&1 && forget_old; }; then
    printf '%s\n' "$thinned" > "$home/$layer.thinned"
    rm -f "$home/$layer.unpruned"
    return
  fi
  # restic's last line advises removing the lock
  if grep -q 'already locked' "$out"; then locked=yes why='the repository is locked by another backup or restore'
  else why=$(tail -n 1 "$out" | cut -c 1-300); fi
  since=$(cut -d ' ' -f 1 "$home/$layer.unpruned" 2> /dev/null) || :
  printf '%s %s\n' "${since:-$(date +%s)}" "$why" > "$home/$layer.unpruned"
  progress "pruning is postponed until the next run: $why"
}

# Prints the volume to snapshot, as GROUP/VOLUME/POOL: the device itself, or its backing volume if it is a DRBD device.
volume() {
  below=$1
  case $below in
    /dev/drbd*)
      for resource in $(drbdadm sh-resources); do
        [ "$(drbdadm sh-dev "$resource")" != "$below" ] || below=$(drbdadm sh-ll-dev "$resource")
      done ;;
  esac
  lvs --noheadings --separator / --options vg_name,lv_name,pool_lv -- "$below" 2> /dev/null | tr -d ' '
}

# restic stores files by their path, so the snapshot is mounted over the file system, in this mount namespace only.
hold_files() {
  live=$run/$layer
  mkdir -p "$live"
  try mount --bind "$from" "$live"
  kind=$(findmnt --noheadings --output FSTYPE --mountpoint "$from" | head -n 1)
  : > "$home/$layer.inventory"
  # the other nodes keep writing, and an LVM snapshot of one replica would miss their cached data
  if [ -n "$shared" ]; then read_live 'several nodes write to it'; return; fi
  if [ "$kind" = btrfs ]; then hold_subvolumes; return; fi
  mounted=$(findmnt --noheadings --output SOURCE --mountpoint "$from")
  # Device-mapper freezes a file system that is directly on the volume, and gets EBUSY if it is frozen already (Linux 6.1,
  # lock_fs in drivers/md/dm.c and freeze_super in fs/super.c; fsfreeze(8)).
  case $mounted in /dev/drbd*) ;; *) hold='' ;; esac
  copy_volume "$mounted"
  [ -n "$copy" ] || return 0
  # the file system was frozen, so its journal is empty
  case $kind in ext4) options=ro,noload ;; xfs) options=ro,norecovery,nouuid ;; *) options=ro ;; esac
  try mount -t "$kind" -o "$options" "/dev/$copy" "$from"
  covered=yes
}

# A snapshot does not descend into subvolumes (inode 256): it has an empty directory with the inode 2 in their place
# (btrfs-subvolume(8), "Nested subvolumes"). So each gets a snapshot of its own, mounted there.
hold_subvolumes() {
  mount_private || fail "$said"
  held=$own/backup
  clean
  try mkdir "$held"
  try btrfs subvolume list "$live"
  inner=$({
    printf '%s\n' "$said" | sed -n 's/^ID [0-9]* gen [0-9]* top level [0-9]* path //p'
    cd "$live" && printf '%s\n' lxc/*/rootfs
  } | sort -u)
  try btrfs --quiet subvolume snapshot -r "$live" "$held/all"
  each_subvolume snapshot_subvolume
  try mount --bind "$held/all" "$from"
  covered=yes
  each_subvolume mount_subvolume
}
# take_inventory detects a subvolume that fails here.
each_subvolume() {
  number=0
  printf '%s\n' "$inner" | while IFS= read -r each; do
    number=$((number + 1))
    is_left_out "$from/$each" || ("$1") || :
  done
}
snapshot_subvolume() {
  cd -P "$live" && descend "$each" && [ "$(stat --format=%i .)" = 256 ] && btrfs --quiet subvolume snapshot -r . "$held/$number"
}
mount_subvolume() {
  [ -d "$held/$number" ] && cd -P "$from" && descend "$each" && [ "$(stat --format=%i .)" = 2 ] &&
    mount --bind "$held/$number" "$from/$each" && printf 'subvolume %s\n' "$each" >> "$home/$layer.inventory"
}

left_out() { printf '%s\n' "$from/.cairn" "$from/.cairn-backup" ${without:+"$without"}; }
is_left_out() {
  while IFS= read -r excluded; do
    case $1/ in "$excluded"/*) return 0 ;; esac
  done <<END
$(left_out)
END
  return 1
}

# Counts the files in the snapshot, for the restore test to compare with. $missing: why the backup will be incomplete.
take_inventory() {
  set -- -false
  while IFS= read -r each; do set -- "$@" -o -path "$each"; done <<END
$(left_out)
END
  # restic reports the files that find cannot read
  counted=$(find "$from" -mindepth 1 \( "$@" \) -prune -o -type f -printf '%s\n' \
    -o -type d -inum 2 -fprintf "$run/$layer.empty" '%P\0' 2> /dev/null | sum_up)
  echo "source $counted" >> "$home/$layer.inventory"
  [ "$kind" != btrfs ] || missing=$(cd "$live" &&
    xargs --null --no-run-if-empty stat --format='%i %n' -- < "$run/$layer.empty" 2> /dev/null | sed -n 's/^256 /missing subvolume /p')
}

# Without a snapshot the backup still runs, and 'cairn status' reports that.
read_live() {
  copy='' source="live: $1"
  progress "$1: $layer is read while it changes"
}

# Snapshots the volume that backs the device, with its user quiesced. $copy is empty if no snapshot was taken.
copy_volume() {
  copy=
  of=$(volume "$1")
  [ -n "$of" ] || { read_live "$1 is not backed by an LVM volume"; return 0; }
  thin=${of##*/} of=${of%/*}
  # in brackets: the pool of a cache, which LVM hides (lvmcache(7))
  case $thin in '['*) thin='' ;; esac
  copy=${of%/*}/cairn-backup-$layer
  clean
  if [ -n "$thin" ]; then
    full=$(lvs --noheadings --options data_percent -- "${of%/*}/$thin" | tr -d ' ')
    # writes during the backup consume pool space, and a full pool stalls all its volumes
    [ "${full%%.*}" -lt 90 ] || { read_live "$thin is $full % full"; return 0; }
  fi
  [ -z "$hold" ] || quiesce
  if [ -n "$thin" ]; then set -- --setactivationskip n; else set -- --extents 20%ORIGIN; fi
  # Each change would leave a file in /etc/lvm/archive for 30 days (lvm.conf(5), backup/retain_days).
  said=$(lvcreate --config backup/archive=0 --quiet --quiet --snapshot "$@" --addtag cairn-backup --name "${copy#*/}" "$of" 2>&1) || copy=
  [ -z "$frozen" ] || resume
  [ -n "$copy" ] || read_live "no snapshot of $of: $(last_lines "$said" | tr -s '\n ' '  ' | sed 's/^ //; s/[. ]*$//' | cut -c 1-300)"
}

quiesce() {
  # the freeze would write out the dirty cache while all writers wait
  [ ! -d "$from" ] || sync --file-system -- "$from" || :
  # the timer resumes the layer if this script is killed
  later=cairn-backup-thaw-$layer
  systemctl stop "$later.timer" 2> /dev/null || :
  try systemd-run --quiet --collect --unit="$later" --on-active=60 --timer-property=AccuracySec=1s sh -c "$go_on" sh "$from"
  frozen=yes
  said=$(sh -c "$hold" sh "$from" 2>&1) || fail "$layer could not be quiesced for the snapshot: $(last_lines "$said")"
  [ -z "$said" ] || printf '%s\n' "$said" >&2
}
resume() {
  why=$(sh -c "$go_on" sh "$from" 2>&1) || fail "$layer could not be resumed after the snapshot: $(last_lines "$why")"
  frozen=
  # the timer no longer exists if it has elapsed
  systemctl stop "$later.timer" 2> /dev/null || :
}

# Runs on exit, including when the backup is stopped because the layer moves to another node.
let_go() {
  [ -z "$frozen" ] || sh -c "$go_on" sh "$from" || :
  # restic is signalled at the same moment, and needs a second or two
  waited=0
  until [ -z "$covered" ] || umount --recursive "$from" 2> /dev/null || [ $waited -ge 20 ]; do
    waited=$((waited + 1)); sleep 1
  done
  # --recursive may also unmount the file system under the snapshot (umount(8), since 2.37), which the restore test needs
  [ -z "$covered" ] || mountpoint --quiet -- "$from" || mount --bind "$live" "$from" || :
  covered=''
  clean || :
}

delete_subvolumes() { for old in ./*; do [ -L "$old" ] || [ ! -d "$old" ] || btrfs --quiet subvolume delete "$old" > /dev/null; done; }

# Removes the snapshots left by this backup, or by an interrupted earlier one.
clean() {
  if [ "$kind" = btrfs ]; then
    [ -n "$held" ] || return 0
    if is_roots "$held" 2> /dev/null; then (cd "$held" && delete_subvolumes) && rmdir "$held"; fi
    # the location that earlier versions used
    if (cd -P "$live" && descend .cairn-backup && is_roots . && delete_subvolumes); then rmdir "$live/.cairn-backup" || :; fi
  elif [ -n "${copy-}" ] && lvs --noheadings --options lv_tags -- "$copy" 2> /dev/null | grep -q -w cairn-backup; then
    # udev may still have the device open for a moment
    waited=0
    until lvremove --config backup/archive=0 --quiet --yes -- "$copy" > /dev/null 2>&1 || [ $waited -ge 20 ]; do
      waited=$((waited + 1)); sleep 1
    done
  fi
}

read_device() {
  { head -c "$(blockdev --getsize64 "$from")" -- "${copy:+/dev/}${copy:-$from}" || : > "$run/$layer.short"; } |
    of_layer backup --exclude "/cairn-backup-$run_id" --stdin --stdin-filename "$layer.img"
}

# restic reads either a stream or files, so here the cluster file is a separate backup, under a name that no layer has.
read_cluster_file() {
  [ ! -e "$home/cluster.yaml" ] || try at_place backup --host "$cluster" --tag "_$layer" "$home/cluster.yaml"
}

# The services' secret files and their temporary copies, as restic patterns (doc/040_backup.rst, "Excluding Files").
secret_files() {
  [ ! -e /var/lib/cairn/service-files ] ||
    sed -n '/^secret /{ s///; s/[][*?\\$]/?/g; p; s|[^/]*$|.&.cairn-new|p; }' /var/lib/cairn/service-files
}

# Includes /etc, the configuration of the services that use these files, but not the node's keys.
read_files() {
  printf '%s\n' "$(left_out)" '/etc/*shadow*' '/etc/ssh/ssh_host_*' /etc/ssl/private \
    /etc/ssl/glusterfs.key /etc/corosync/authkey /etc/drbd.d > "$run/$layer.without"
  secret_files >> "$run/$layer.without" || return 1
  set -- "$from" /etc "$home/$layer.inventory"
  [ ! -e "$home/cluster.yaml" ] || set -- "$@" "$home/cluster.yaml"
  of_layer backup --exclude "/cairn-backup-$run_id" --exclude-file "$run/$layer.without" "$@"
}

# Each restore in place leaves a directory with its time in the name.
last_restore() { { printf '%s\n' "${1-}"; ls -d "$from"/.cairn/before-restore-* 2> /dev/null; } | sort | tail -n 1; }

# Without a snapshot files come and go. restic 0.14 exits with 3 if a file vanishes after it has listed the directory;
# later versions ignore it (restic's issue 2165).
lacks_only_deleted_files() {
  [ -z "$covered" ] && [ "$(tail -n 1 "$out")" = 'ended 3' ] && grep -q '^error' "$out" &&
    ! grep '^error' "$out" | grep -q -v ': no such file or directory$'
}

# Whether one of the calendar events in $at has elapsed since the last complete backup. systemd reads them as it does for
# the timer (systemd-analyze(1); --base-time since 244).
is_due() {
  while IFS= read -r event; do
    try systemd-analyze calendar --base-time="@$last" "$event"
    # the last line is in UTC, by whatever name: systemd leaves out "(in UTC)" in a zone such as GMT
    next=$(printf '%s\n' "$said" | sed -n -E 's/^ *(Next elapse|\(in UTC\)): [A-Za-z]+ ([0-9-]+ [0-9:]+) .*/\2 UTC/p' | tail -n 1)
    [ -n "$next" ] && [ "$(date --date="$next" +%s)" -gt "$now" ] || return 0
  done <<END
$at
END
  return 1
}

# The timer's entry point. Pruning needs the exclusive lock, which any other layer's backup blocks (restic's
# doc/design.rst, "Locks"): then this fails, and systemd starts it again within half an hour.
scheduled() {
  back_up
  # the node that makes the backups tests them; another one only repeats a test of its own that has failed
  [ -z "$shared" ] || [ -e "$home/$layer.unproven" ] || untried=$untried$skipped
  [ -n "$untried$retried" ] || verify_again
  [ -z "$locked" ] || exit 75
}

back_up() {
  disks=$from
  [ -z "$volumes" ] || { read_layout "$from" || fail "$said"; disks=$(volume_paths); }
  for disk in $disks; do
    [ ! -b "$disk" ] || ! is_half_written "$disk" ||
      fail "a restore of $layer was interrupted; repeat it: cairn backup restore $layer --in-place, or to back up the device as it is: dd if=/dev/zero of=$disk bs=4096 count=1"
  done
  # each call of restic logs in and derives the key again: skip the listing if there is nothing to decide or to prune
  if [ "$verb" = run ] && [ -e "$home/made" ] && is_thinned; then looked=false
  else looked=true; look; fi
  if [ "$verb" = due ]; then
    if ! is_due; then
      echo "$last" > "$home/$layer.last"
      [ "$newest" != "$last" ] || rm -f "$home/$layer.error"
      echo 'no backup is due'
      skipped=yes
      [ ! -e "$home/$layer.unpruned" ] || { retried=yes; thin_out; }
      return
    fi
    # a backup of the recreated layer would supersede the latest backup of the data to be restored
    [ ! -e "$home/adopted" ] || [ "$newest$ahead" = 0 ] || [ "$newest" -ge "$(cat "$home/adopted")" ] ||
      fail "the backups are of an earlier installation; to restore them: cairn backup restore $layer --in-place, to back up the current data: cairn backup run $layer"
  fi
  if [ -n "$before" ]; then
    progress 'running the pre-backup command'
    try sh -eu -c "$before" 5>&-
  fi
  progress "reading $from"
  begun=$(date +%s) run_id=$(tr -d - < /proc/sys/kernel/random/uuid)
  frozen='' covered='' kind='' copy='' held='' missing='' source=snapshot
  trap 'note_exit $?; let_go' EXIT
  if [ -d "$from" ]; then read=read_files; hold_files; [ -z "$covered" ] || take_inventory
  elif [ -n "$volumes" ]; then read=read_volumes; copy_volume "$from"
  else read=read_device; copy_volume "$from"; fi
  # checked in the snapshot, because a restore may have started meanwhile
  [ ! -e "$from/.cairn/restore/begun" ] ||
    fail "a restore in $from is running, or was interrupted; to repeat it: cairn backup restore $layer --in-place"
  out=$run/$layer.out
  : > "$out"
  rm -f "$run/$layer.short" "$run/$layer.bricks"
  restored=$(last_restore)
  note_missing_bricks
  { $read 2>&1 && echo ended 0 || echo "ended $?"; } |
    while IFS= read -r line; do
      printf '%s\n' "$line" >> "$out"
      case $line in '['*) progress "$line" ;; esac
      note_missing_bricks
    done
  # restic cannot tell a truncated stream from a complete one
  [ ! -e "$run/$layer.short" ] || missing="$from could not be read completely"
  [ $read != read_files ] || mountpoint --quiet -- "$from" || missing="$from was unmounted during the backup"
  [ ! -e "$run/$layer.bricks" ] || missing='GlusterFS could not reach any replica of some of the files'
  [ "$(last_restore "$restored")" = "$restored" ] || missing="$from was restored during the backup"
  if [ "$(tail -n 1 "$out")" != 'ended 0' ] && ! lacks_only_deleted_files; then
    missing=$(grep -m 2 '^error' "$out" || grep -v -e '^$' -e '^\[' -e '^ended' "$out" | tail -n 3)
    missing=${missing:-restic $(tail -n 1 "$out")}
  fi
  let_go
  trap - EXIT
  saved=$(sed -n 's/^snapshot \([0-9a-f]*\) saved$/\1/p' "$out")
  if [ -n "$missing" ] && [ -n "$saved" ]; then
    fail "backup $saved is incomplete: $missing"
  elif [ -n "$missing" ]; then
    # open_place diagnoses problems with the repository
    $looked || open_place
    fail "$missing"
  fi
  mark_complete || fail "backup $saved could not be marked as complete: $(last_lines "$said")"
  printf '%s %s\n' "$begun" "$source" > "$home/$layer.source"
  [ -d "$from" ] || read_cluster_file
  progress "$(sed -n 's/^Added to the repo[a-z]*: *\([^(]*[^( ]\) *(.*/stored \1/p' "$out")"
  echo "$begun" > "$home/$layer.last"
  rm -f "$home/$layer.error"
  # the date may have changed by now, and pruning needs the list of backups
  ! $looked || thin_out
}

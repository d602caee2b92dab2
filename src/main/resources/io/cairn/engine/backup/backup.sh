#!/bin/sh
# shellcheck disable=SC2034,SC2154 # a part of backup.sh, which is also checked as a whole

# What went wrong is kept for 'cairn status'.
fail() {
  printf '%s\n' "$*" | tr -s '\n' ' ' | cut -c 1-300 > "$home/$layer.error"
  echo "$*" >&2
  exit 1
}
last_lines() { printf '%s\n' "$1" | grep -v '^$' | tail -n 3; }
try() { said=$("$@" 2>&1) || fail "$(last_lines "$said")"; }

# Two nodes that make it at once would spoil it (restic init): the one that can make a folder there does.
make_place() {
  # nothing in a bucket can be made by one alone: so the place is made when the access key is given, on one node
  case $to in s3:*)
    [ "$verb" = bucket ] || fail 'the bucket is empty: cairn backup bucket'
    try at_place init
    return ;;
  esac
  if making=$(change_folder mkdir 2>&1); then
    try at_place init
    change_folder rmdir || :
    return
  fi
  progress 'another node is making the place of the backups'
  waited=0
  until at_place cat config > /dev/null 2>&1; do
    [ $waited -lt 24 ] || fail "nobody has made the place of the backups: $(last_lines "$making"); if $folder/.making is there, delete it"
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

# The place is made once. If it is gone later, somebody has to look: a new one would hide that.
open_place() {
  # a lock that a dead node has left is taken away after half an hour
  said=$(at_place unlock 2>&1) && { : > "$home/made"; return; }
  case $said in
    *signature* | *'Access Key'* | *Forbidden* | *enied*) fail "$(last_lines "$said")" ;;
    *'unable to open config file'*)
      [ ! -e "$home/made" ] || fail "the backups are gone from $to; if they may begin anew: rm $home/made"
      make_place
      : > "$home/made" ;;
    *'wrong password'*)
      fail "the backups at $to have another password; to take them over: cairn backup key --set" ;;
    *) fail "$(last_lines "$said")" ;;
  esac
}

# $last: when the newest backup was begun. One from the future does not count: nothing would be due until then.
look() {
  said=$(of_layer snapshots --json 2> /dev/null) && : > "$home/made" || { open_place; try of_layer snapshots --json; }
  now=$(date +%s) last=0 ahead=''
  for stamp in $(printf '%s' "$said" | grep -o '"time":"[^"]*"' | cut -d '"' -f 4 | date --file=- +%s); do
    if [ "$stamp" -gt $((now + 3600)) ]; then ahead=$stamp
    elif [ "$stamp" -gt "$last" ]; then last=$stamp; fi
  done
  echo "$ahead" > "$home/$layer.ahead"
}

# shellcheck disable=SC2086
forget_old() { at_once forget --host "$cluster" --tag "$tag" --tag "_$layer" --group-by host,tags --keep-within 2d $keep --prune > "$out" 2>&1; }

# Deleting needs the place for itself, and reads the list of all files: once a day is enough.
is_thinned() {
  thinned="$(date +%F) $to $keep"
  [ "$(cat "$home/$layer.thinned" 2> /dev/null)" = "$thinned" ]
}

thin_out() {
  # where this clock is the one that is wrong, the new backup would count as an old one
  [ -z "$ahead" ] || { progress 'a backup is from the future: old ones are kept until that is mended'; return; }
  ! is_thinned || return 0
  if forget_old || { grep -q 'already locked' "$out" && at_place unlock > /dev/null 2>&1 && forget_old; }; then
    printf '%s\n' "$thinned" > "$home/$layer.thinned"
  # restic's last line advises to take the lock away
  elif grep -q 'already locked' "$out"; then progress 'a lock of another backup is there: old ones are kept until the next time'
  else progress "old ones are kept until the next time: $(tail -n 1 "$out")"; fi
}

# The volume that a snapshot can be taken of: that of the device, or the one below DRBD. As GROUP/VOLUME/POOL.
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

# Has the file system as it is at this moment at its own place, in this namespace alone.
hold_files() {
  live=/run/cairn/backup/$layer
  mkdir -p "$live"
  mount --bind "$from" "$live"
  kind=$(findmnt --noheadings --output FSTYPE --mountpoint "$from" | head -n 1)
  if [ "$kind" = btrfs ]; then
    clean
    mkdir "$live/.cairn-backup"
    btrfs --quiet subvolume snapshot -r "$live" "$live/.cairn-backup/all"
    number=0
    for inner in "$live"/lxc/*/rootfs; do
      [ "$(stat --format=%i -- "$inner" 2> /dev/null)" = 256 ] || continue
      number=$((number + 1))
      btrfs --quiet subvolume snapshot -r "$inner" "$live/.cairn-backup/$number"
    done
    mount --bind "$live/.cairn-backup/all" "$from"
    covered=yes
    number=0
    for inner in "$live"/lxc/*/rootfs; do
      [ "$(stat --format=%i -- "$inner" 2> /dev/null)" = 256 ] || continue
      number=$((number + 1))
      mount --bind "$live/.cairn-backup/$number" "$from${inner#"$live"}"
    done
    return
  fi
  copy_volume "$(findmnt --noheadings --output SOURCE --mountpoint "$from")"
  [ -n "$copy" ] || return 0
  # it was frozen: there is nothing in its journal
  case $kind in ext4) options=ro,noload ;; xfs) options=ro,norecovery,nouuid ;; *) options=ro ;; esac
  mount -t "$kind" -o "$options" "/dev/$copy" "$from"
  covered=yes
}

# Takes a snapshot of the volume below that device, while what uses it is held still. $copy is empty where there is none.
copy_volume() {
  copy=
  of=$(volume "$1")
  [ -n "$of" ] || { progress "$layer lies over no volume of LVM: it is read while it changes"; return 0; }
  thin=${of##*/} of=${of%/*}
  # in brackets: the pool of a cache, which LVM hides (lvmcache(7))
  case $thin in '['*) thin='' ;; esac
  copy=${of%/*}/cairn-backup-$layer
  clean
  if [ -n "$thin" ]; then
    full=$(lvs --noheadings --options data_percent -- "${of%/*}/$thin" | tr -d ' ')
    # what changes meanwhile takes room of the pool, and a full one stops all that lies in it
    [ "${full%%.*}" -lt 90 ] || { progress "$thin is $full % full: $layer is read while it changes"; copy=; return 0; }
  fi
  # whoever holds it still may be killed: it goes on by itself then
  later=cairn-backup-thaw-$layer
  systemctl stop "$later.timer" 2> /dev/null || :
  systemd-run --quiet --collect --unit="$later" --on-active=60 --timer-property=AccuracySec=1s sh -c "$go_on" sh "$from"
  frozen=yes
  sh -c "$hold" sh "$from"
  if [ -n "$thin" ]; then
    lvcreate --quiet --quiet --snapshot --setactivationskip n --addtag cairn-backup --name "${copy#*/}" "$of" > /dev/null 2>&1 || copy=
  else
    lvcreate --quiet --quiet --snapshot --extents 20%ORIGIN --addtag cairn-backup --name "${copy#*/}" "$of" > /dev/null 2>&1 || copy=
  fi
  sh -c "$go_on" sh "$from"
  frozen=
  systemctl stop "$later.timer"
  [ -n "$copy" ] || progress "there is no room for a snapshot of $of: $layer is read while it changes"
}

# At the end, also when it is stopped because the layer moves to another node.
let_go() {
  [ -z "$frozen" ] || sh -c "$go_on" sh "$from" || :
  # restic is told to stop at the same moment, and needs a second or two
  waited=0
  until [ -z "$covered" ] || umount --recursive "$from" 2> /dev/null || [ $waited -ge 20 ]; do
    waited=$((waited + 1)); sleep 1
  done
  clean || :
}

# What this backup has left, or an earlier one that was cut off.
clean() {
  if [ "$kind" = btrfs ]; then
    for old in "$live"/.cairn-backup/*; do [ ! -d "$old" ] || btrfs --quiet subvolume delete "$old" > /dev/null; done
    [ ! -d "$live/.cairn-backup" ] || rmdir "$live/.cairn-backup"
  elif [ -n "${copy-}" ] && lvs --noheadings --options lv_tags -- "$copy" 2> /dev/null | grep -q -w cairn-backup; then
    # udev may still look at it for a moment
    waited=0
    until lvremove --quiet --yes -- "$copy" > /dev/null 2>&1 || [ $waited -ge 20 ]; do
      waited=$((waited + 1)); sleep 1
    done
  fi
}

read_device() {
  { head -c "$(blockdev --getsize64 "$from")" -- "${copy:+/dev/}${copy:-$from}" || : > "$run/$layer.short"; } |
    of_layer backup --stdin --stdin-filename "$layer.img"
}

# restic takes either a stream or files: so here the cluster file is a backup of its own, under a name that no layer has.
read_cluster_file() {
  [ ! -e "$home/cluster.yaml" ] || try at_place backup --host "$cluster" --tag "_$layer" "$home/cluster.yaml"
}

# With the settings by which the services have worked on these files, and without the node's keys.
read_files() {
  printf '%s\n' "$from/.cairn" "$from/.cairn-backup" "$without" '/etc/*shadow*' '/etc/ssh/ssh_host_*' /etc/ssl/private \
    /etc/ssl/glusterfs.key /etc/corosync/authkey /etc/drbd.d > "$run/$layer.without"
  set -- "$from" /etc
  [ ! -e "$home/cluster.yaml" ] || set -- "$@" "$home/cluster.yaml"
  of_layer backup --exclude-file "$run/$layer.without" "$@"
}

back_up() {
  # each call of restic logs in and derives the key anew: with nothing to decide or to delete, one is enough
  if [ "$verb" = run ] && [ -e "$home/made" ] && is_thinned; then looked=false
  else looked=true; look; fi
  if [ "$verb" = due ]; then
    begun=$(date --date="today $at" +%s)
    [ "$begun" -le "$now" ] || begun=$(date --date="yesterday $at" +%s)
    if [ "$last" -ge "$begun" ]; then
      echo "$last" > "$home/$layer.last"
      rm -f "$home/$layer.error"
      echo 'the backup of this day is there'
      return
    fi
    # one of what was made anew would stand for the last one of what is to be restored
    [ ! -e "$home/adopted" ] || [ "$last$ahead" = 0 ] || [ "$last" -ge "$(cat "$home/adopted")" ] ||
      fail "its backups are of what was there before; to have that back: cairn backup restore $layer --in-place, to begin with what is there now: cairn backup run $layer"
  fi
  if [ -n "$before" ]; then
    progress 'running what the file wants to run before'
    try sh -eu -c "$before"
  fi
  progress "reading $from"
  begun=$(date +%s)
  frozen='' covered='' kind='' copy=''
  trap let_go EXIT
  if [ -d "$from" ]; then read=read_files; hold_files
  else read=read_device; copy_volume "$from"; fi
  out=$run/$layer.out
  : > "$out"
  rm -f "$run/$layer.short"
  { $read 2>&1 && echo ended 0 || echo "ended $?"; } |
    while IFS= read -r line; do
      printf '%s\n' "$line" >> "$out"
      case $line in '['*) progress "$line" ;; esac
    done
  let_go
  trap - EXIT
  if [ "$(tail -n 1 "$out")" != 'ended 0' ]; then
    # it knows the causes that lie at the other end
    $looked || open_place
    fail "$(grep -v -e '^$' -e '^\[' -e '^ended' "$out" | tail -n 3)"
  fi
  if [ -e "$run/$layer.short" ]; then
    # restic has taken what it got for the whole
    at_place forget "$(sed -n 's/^snapshot \([0-9a-f]*\) saved$/\1/p' "$out")" > /dev/null 2>&1 || :
    fail "$from could not be read to its end"
  fi
  [ -d "$from" ] || read_cluster_file
  progress "$(sed -n 's/^Added to the repo[a-z]*: *\([^(]*[^( ]\) *(.*/stored \1/p' "$out")"
  echo "$begun" > "$home/$layer.last"
  rm -f "$home/$layer.error"
  # it may be the next day by now, and nothing is deleted without knowing what is there
  ! $looked || thin_out
}

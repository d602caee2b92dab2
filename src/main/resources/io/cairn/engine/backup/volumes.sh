#!/bin/sh
# shellcheck disable=SC2034 # a part of backup.sh, which is also checked as a whole
## Inputs: aside asked boot copy device from id layer origin run run_id trial variables

# The backup of a VM with dedicated storage: a tar archive with an image of each logical volume on the DRBD device. The volume
# NAME-data is data.img in it. All are read from one snapshot below DRBD, by their extents.

# segments DEVICE: prints MEMBER PATH TYPE OFFSET LENGTH for each segment of the volumes on it, in their order (pvs(8)).
segments() {
  rows=$(pvs --noheadings --units b --nosuffix --segments --sort lv_name,seg_start \
    --options pe_start,vg_extent_size,pvseg_start,pvseg_size,segtype,vg_name,lv_name -- "$1") || return 1
  printf '%s\n' "$rows" | awk -v prefix="$layer-" 'NF == 7 {
    member = index($7, prefix) == 1 ? substr($7, length(prefix) + 1) : $7
    printf "%s.img /dev/%s/%s %s %.0f %.0f\n", member, $6, $7, $5, $1 + $2 * $3, $2 * $4
  }'
}

# Sets $layout to the segments on that device. On failure, $said is the reason.
read_layout() {
  said="the volumes on $1 cannot be listed"
  layout=$(segments "$1") && [ -n "$layout" ] || return 1
  # a snapshot's origin is linear, but a restore would write around the snapshot, and its blocks are no disk
  said="$1 has a volume that is not a plain linear one, such as a snapshot; see 'lvs'"
  ! printf '%s\n' "$layout" | grep -q -v '^[^ ]* [^ []* linear ' &&
    [ -z "$(pvs --noheadings --segments --options origin -- "$1" | tr -d ' \n')" ]
}
volume_paths() { printf '%s\n' "$layout" | cut -d ' ' -f 2 | uniq; }
path_of() { printf '%s\n' "$layout" | awk -v member="$1" '$1 == member { print $2; exit }'; }

# The headers have GNU's format, with a binary size (GNU tar's manual, "Basic Tar Format" and "Large or Negative Values").
pack_volumes() {
  printf '%s\n' "$layout" | perl -e '
    use strict;
    open(my $device, "<:raw", $ARGV[0]) or die "$ARGV[0]: $!\n";
    my @segments = map { [split] } <STDIN>;
    my (%size, %begun);
    $size{$_->[0]} += $_->[4] for @segments;
    binmode STDOUT;
    for (@segments) {
      my ($member, undef, undef, $offset, $left) = @$_;
      if (!$begun{$member}++) {
        my $header = pack("a100 a8 a8 a8 N Q> a12 A8 a1 x100 a8 x247", $member, "0000600", "0000000", "0000000", 1 << 31,
          $size{$member}, sprintf("%011o", time), "", "0", "ustar  ");
        substr($header, 148, 7) = sprintf("%06o\0", unpack("%32C*", $header));
        print $header;
      }
      sysseek($device, $offset, 0) or die "$ARGV[0]: $!\n";
      while ($left > 0) {
        $left -= sysread($device, my $data, $left < 1048576 ? $left : 1048576) || die "$ARGV[0] cannot be read: $!\n";
        print $data or die "the archive: $!\n";
      }
    }
    print "\0" x 1024;
    close STDOUT or die "the archive: $!\n";
  ' "${copy:+/dev/}${copy:-$from}"
}

# The layout is read after the snapshot was taken, so it has every extent that the guest may have used.
read_volumes() {
  read_layout "$from" || { echo "error: $said"; return 1; }
  { pack_volumes || : > "$run/$layer.short"; } |
    of_layer backup --exclude "/cairn-backup-$run_id" --stdin --stdin-filename "$layer.tar"
}

# read_archive TAR_ARGUMENT...: fails unless restic has delivered the whole backup $id.
read_archive() {
  rm -f "$run/$layer.unread"
  # --ignore-zeros makes tar read to the end, so that restic does not die of a broken pipe
  { at_place dump "$id" "/$origin.tar" || : > "$run/$layer.unread"; } | tar --file=- --ignore-zeros --read-full-records "$@" &&
    [ ! -e "$run/$layer.unread" ]
}

# For the restore test: reads all volumes, and keeps the boot disk and the UEFI variables if the copy is to be started.
take_volumes() (
  umask 077
  export aside boot variables trial nvram="$run/$layer.nvram"
  # shellcheck disable=SC2016
  read_archive --extract --to-command='case ${trial:+$TAR_FILENAME} in
    "$boot.img") dd of="$aside" bs=1M iflag=fullblock conv=sparse status=none ;;
    "$variables.img") cat > "$nvram" ;;
    *) cat > /dev/null ;;
  esac'
)

# Like find_image. The file .found has a further line for each volume in the backup: BYTES MEMBER.
find_volumes() {
  choose_complete_backup
  progress "reading backup $id of $origin"
  listed=$(read_archive --list --verbose --numeric-owner) || refuse "backup $id has no archive of the volumes of $origin, or it cannot be read"
  members=$(printf '%s\n' "$listed" | awk '{ print $3, $6 }')
  match_volumes
  printf '%s\n' "$asked $device $id" "$members" > "$run/$layer.found"
}

# A backup restores the whole VM, or nothing.
match_volumes() {
  read_layout "$device" || refuse "$said"
  while read -r bytes member; do
    target=$(path_of "$member")
    [ -n "$target" ] || refuse "the backup has the disk ${member%.img}, of $(mebibytes "$bytes"): declare it for $layer, and apply"
    [ "$bytes" -le "$(blockdev --getsize64 "$target")" ] || refuse "${member%.img} has $(mebibytes "$bytes") in the backup: grow $target first"
  done <<END
$members
END
}

# All volumes get the mark before any is overwritten, and lose it after all are: machine.sh starts no VM with a marked volume.
write_volumes() {
  await_backup
  [ "$(head -n 1 "$run/$layer.found" 2> /dev/null | cut -d ' ' -f 1,2)" = "$id $device" ] || find_volumes
  id=$(head -n 1 "$run/$layer.found" | cut -d ' ' -f 3) members=$(tail -n +2 "$run/$layer.found")
  rm -f "$run/$layer.found" "$run/$layer.short"
  match_volumes
  progress "writing backup $id of $origin to the volumes on $device"
  for member in $(printf '%s\n' "$layout" | cut -d ' ' -f 1 | uniq); do
    printf '%s\n' "$members" | cut -d ' ' -f 2 | grep -q -F -x -- "$member" ||
      echo "cairn warns: $(path_of "$member") is not in the backup, and keeps its present data" >&2
  done
  { read_archive --extract --to-stdout || : > "$run/$layer.short"; } | {
    # restic may wait for a lock, or fail, before it delivers anything
    (umask 077; head -c 512 > "$run/$layer.first")
    [ -s "$run/$layer.first" ] || refuse "backup $id cannot be read any more: nothing was written"
    each_member mark_volume
    cat "$run/$layer.first" - | each_member write_volume
    rm "$run/$layer.first"
  }
  [ ! -e "$run/$layer.short" ] || refuse 'the backup could not be read completely'
  each_member write_head
}
each_member() {
  while read -r bytes member <&6; do
    device=$(path_of "$member") head=$run/$layer.$member.head
    "$1"
  done 6<<END
$members
END
}
mark_volume() { restore_mark | write_sparsely 0; }
write_volume() { head -c "$bytes" | write_body; }

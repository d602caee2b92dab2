## The script for resources with external metadata. It is installed only on their nodes.
# sh drbd-metadata.sh state|check|owns|up|down|note|seal|watch|guard|follow|create|discard|erase|pair RESOURCE
# DRBD believes external metadata, whichever disk is attached with it (User's Guide 8.4, "External meta data").
set -eu
export LC_ALL=C
verb=$1 resource=$2
disk=$(drbdadm sh-ll-dev "$resource")
meta=$(drbdadm sh-md-dev "$resource")
pairing=@stateDirectory@/$resource.pairing

refuse() { echo "$resource: $*" >&2; exit 1; }

@functions@

record() {
  mkdir -p "${pairing%/*}"
  printf '%s\n' "$1" > "$pairing.new"
  sync "$pairing.new"
  mv -f "$pairing.new" "$pairing"
  sync --file-system "$pairing"
}

mark() { [ -e "$pairing.$1" ] || { mkdir -p "${pairing%/*}"; touch "$pairing.$1"; sync --file-system "${pairing%/*}"; }; }
unmark() { [ ! -e "$pairing.$1" ] || { rm -f "$pairing.$1"; sync "${pairing%/*}"; }; }

state() { metadata_state; }

# Tells a replica that begins with zeros, such as an unformatted one, from one that was wiped.
note() { if begins_with_zeros "$disk"; then mark blank; else unmark blank; fi; }

# The marker must go with the first data, which may come from a resync, mkfs on the peer, or a guest.
watch() {
  while [ -e "$pairing.blank" ] && is_attached; do
    if begins_with_zeros "$disk"; then sleep 10; else unmark blank; fi
  done
}

# A full or read-only system disk must not keep the replica from starting: without a baseline, nothing is refused.
baseline() {
  { echo "$(this_boot) $1" > "$pairing.baseline.new" && sync "$pairing.baseline.new" && mv -f "$pairing.baseline.new" "$pairing.baseline"; } ||
    rm -f "$pairing.baseline.new" "$pairing.baseline" || true
  sync "${pairing%/*}" || true
}

# Records the disk as DRBD has left it. The write counter ends with this boot; the file system's superblock also shows a
# mount by a rescue system. Unused blocks are left out, since they may differ between the members of a mirror.
seal() {
  ! is_attached || return 0
  # Sets the clean magic, which the kernel never writes: any attach, also by hand, then voids the baseline
  # (drbdmeta.c, meta_apply_al; drbd_main.c, drbd_md_write).
  drbdadm apply-al "$resource/0" < /dev/null
  sync "$disk" "$meta"
  superblock=$(digest "$meta" 0 512)
  [ "$(field 60 4)" = 8374026b ] || return 0
  sectors=$(written "$disk") || sectors=0
  blockdev --flushbufs "$disk"
  case $(blkid --probe --match-tag TYPE --output value "$disk") in
    ext[234]) content="1024 1024 $(digest "$disk" 1024 1024)" ;;
    xfs) content="0 512 $(digest "$disk" 0 512)" ;;
    btrfs) content="65536 4096 $(digest "$disk" 65536 4096)" ;;
    *) content= ;;
  esac
  baseline "$superblock $sectors $content"
}

unseal() { baseline ''; rm -f "$(log_mark)"; }

# The kernel's log wraps, and ends with a power cut. So a unit follows it, and records a mount at once, also while the
# resource is stopped.
begin_log() {
  [ -e "$(log_mark)" ] || dmesg | sed -n 's/^\[ *\([0-9.]*\)\].*/\1/p' | tail -n 1 > "$(log_mark)" || true
  systemctl --quiet is-active "cairn-bypass-$resource.service" 2> /dev/null ||
    systemd-run --quiet --no-block --collect --unit="cairn-bypass-$resource" --description="Notice a mount of the backing disk of $resource" \
      --property=Restart=always --property=RestartSec=10 -- /bin/sh "$0" follow "$resource" || true
}

follow() {
  note_logged_mount
  dmesg --follow-new | grep --line-buffered -E '(EXT4-fs|XFS) \(' | while read -r _; do note_logged_mount; done
}

note_logged_mount() { ! was_mounted_without_drbd || mark bypassed || true; }

# For a replica that was attached without the verb up.
guard() { ! is_attached || begin_log; }

# A disk that hangs must not block the unit.
attempt() { timeout 20 /bin/sh "$0" "$1" "$resource" || true; }

pair() { note; record "$(pair_line)"; unseal; unmark bypassed; guard; }

# Compares only the record, whatever the disk holds. The wipe that follows is no bypass.
owns() {
  { is_recorded_disk && grep -q "^$(field 40 8) " "$pairing"; } || refuse "$meta is not recorded as the metadata of $disk"
  unseal
}

# DRBD's bitmap lacks such writes, so only a full resync makes the replicas equal again.
note_mount() {
  if findmnt --noheadings --output FS-OPTIONS --source "$disk" | grep -q ^rw && is_recorded_disk; then mark bypassed; fi
}

check() {
  note_mount
  found=$(metadata_state)
  [ "$found" != bypassed ] || mark bypassed
  [ "$found" = paired ] || refuse "not attaching $disk: the metadata device $meta is $found; see 'cairn status'"
  if [ -s "$pairing" ]; then note; else pair; fi
}

# The unit retries if a device takes longer.
up() {
  note_mount
  tries=0
  until [ -b "$disk" ] && [ -b "$meta" ] || [ "$tries" -ge 90 ]; do tries=$((tries + 1)); sleep 1; done
  check
  unseal
  begin_log
  /bin/sh @script@ up "$resource" || { status=$?; attempt seal; exit "$status"; }
  [ ! -e "$pairing.blank" ] ||
    systemd-run --quiet --no-block --collect --description="Wait for the first data on $resource" -- \
      flock --nonblock --conflict-exit-code 0 "/run/cairn-$resource.watch" /bin/sh "$0" watch "$resource" ||
    unmark blank
}

down() {
  note_logged_mount
  is_attached || exec /bin/sh @script@ down "$resource"
  attempt note
  /bin/sh @script@ down "$resource"
  attempt seal
}

zero_start() { dd if=/dev/zero of="$1" bs=1M count=1 oflag=direct conv=fsync,notrunc status=none; }
refuse_held() { [ -z "$(ls "$(sysfs "$1")/holders")" ] || refuse "$1 is in use"; }

# The claim lets a later run recognize half-written metadata.
erase() {
  found=$(metadata_state)
  case $found in blank | orphaned | bypassed | paired) ;; *) refuse "not overwriting $meta, which is $found" ;; esac
  refuse_held "$meta"
  record "$(claim_line)"
  systemctl stop "cairn-bypass-$resource.service" 2> /dev/null || true
  rm -f "$(log_mark)"
  unmark blank
  unmark bypassed
  unmark baseline
  zero_start "$meta"
}

# Without earlier metadata, drbdadm draws a new device UUID (drbdadm_usage_cnt.c, adm_create_md).
create() {
  erase
  drbdadm create-md "$resource/0" < /dev/null
  sync "$meta"
  pair
}

# The data goes first: an interruption then leaves a blank disk, which apply resyncs.
discard() {
  check
  refuse_held "$disk"
  zero_start "$disk"
  wipefs --quiet --all -- "$disk"
  create
}

[ "$(readlink -m "$disk")" != "$(readlink -m "$meta")" ] || refuse "$meta is the backing disk itself"
case $verb in
  state | check | owns | up | down | note | seal | watch | guard | follow | create | discard | erase | pair) "$verb" ;;
  *) echo "unknown command: $verb" >&2; exit 64 ;;
esac

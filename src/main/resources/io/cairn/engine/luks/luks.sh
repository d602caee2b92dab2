## The script behind the units and the steps of an encrypted layer. It is installed on the nodes.
## Inputs: key mapping refused sealed typed
# sh luks.sh VERB LAYER DEVICE [ARGUMENT...]
# Run by the units cairn-key- and cairn-luks-LAYER.service, and by Cairn.
set -eu
umask 077
export LC_ALL=C
verb=$1 layer=$2 device=$3
shift 3
@state@
header_bytes=@headerBytes@
unit=cairn-luks-$layer.service
trial=cairn-unseal-$layer
former=/var/lib/cairn/luks/$layer.size

# Clevis passes keys through temporary files, which must not reach a disk.
(umask 022 && mkdir -p /run/cairn /var/lib/cairn)
mkdir -p "${key%/*}"
TMPDIR=$(mktemp -d "${key%/*}/.work.XXXXXX")
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT
trap 'exit 143' HUP INT TERM

fail() { echo "$layer: $*" >&2; exit 1; }

# Sets the key in /run from standard input, if it is the one with that ID.
receive() { # ID
  tr -d ' \r\n' > "$TMPDIR/received"
  [ "$(id_of "$TMPDIR/received")" = "$1" ] || fail 'that is not the passphrase of this layer'
  mv -f "$TMPDIR/received" "$key"
}

# Sets the key of a node that has none from standard input.
first_key() {
  [ ! -e "$sealed" ] || fail "$sealed exists"
  tr -d '\n' > "$TMPDIR/first"
  grep -q -x -E '([0-9a-f]{8}-){7}[0-9a-f]{8}' "$TMPDIR/first" || fail 'the key is incomplete'
  mv -f "$TMPDIR/first" "$key"
}

generate() {
  [ ! -e "$key" ] || fail "$key exists"
  od -An -v -N32 -w32 -tx4 /dev/urandom | cut -c 2- | tr ' ' - | tr -d '\n' | first_key
}

# curl has no time limit in clevis-decrypt-tang, and jose rejects a final newline.
decrypt() { # FILE
  sed -n 4p "$1" | tr -d '\n' | if [ "$(sed -n 2p "$1")" = key-file ]; then cat; else timeout 90 clevis decrypt; fi
}

unseal() {
  decrypt "$sealed" > "$TMPDIR/unsealed" && [ "$(id_of "$TMPDIR/unsealed")" = "$(sealed_line 1)" ] &&
    mv -f "$TMPDIR/unsealed" "$key" && rm -f "$typed" "$refused"
}

# The file is replaced only by one that has been unsealed once, and has the same key.
seal() { # METHOD [URL]
  [ -s "$key" ] || fail 'this node does not have the key'
  id=$(id_of "$key") tang_key=
  [ ! -e "$sealed" ] || [ "$(sealed_line 1)" = "$id" ] || fail "$sealed has another key"
  case $1 in
    key-file) cat ;;
    tpm) timeout 180 clevis encrypt tpm2 '{}' ;;
    tang) timeout 180 clevis encrypt tang "{\"url\":\"$2\"}" -y ;;
  esac < "$key" > "$TMPDIR/payload"
  [ "$1" != tang ] || tang_key=$(cut -d . -f 1 "$TMPDIR/payload" | tr -d '\n' | jose b64 dec -i- | jose fmt -j- -Og kid -Su-)
  mkdir -p "${sealed%/*}"
  { printf '%s\n' "$id" "$*" "$tang_key"; cat "$TMPDIR/payload"; } > "$sealed.new"
  decrypt "$sealed.new" | cmp --silent - "$key" || fail 'the sealed key cannot be unsealed'
  sync "$sealed.new"
  mv -f "$sealed.new" "$sealed"
  sync --file-system "$sealed"
  rm -f "$typed" "$refused"
}

# A cleared TPM, or a Tang server without its keys, would otherwise show only at the next boot.
try() { unseal || : > "$refused"; }
watch() {
  systemctl --quiet is-active -- "$trial.timer" ||
    systemd-run --quiet --collect --unit="$trial.service" --on-active=10min --on-unit-active=10min /bin/sh "$0" try "$layer" -
}

is_ours() { [ -s "$key" ] && [ "$(content)" = "luks $(id_of "$key")" ]; }

# Exits unless the device is blank, or has one of those kinds of header for the sealed key.
holds() { # KIND...
  seen=$(content)
  for kind; do [ "$seen" != "$kind $(sealed_line 1)" ] || return 0; done
  [ "$seen" = blank ] || fail "$device: $seen"
  seen=$(wipefs --no-act --noheadings --output TYPE -- "$device")
  [ -z "$seen" ] || fail "$device: $seen"
}

copy() { dd bs=1M iflag=count_bytes,skip_bytes oflag=seek_bytes conv=notrunc,fsync status=none "$@"; }
drop_scratch() { [ ! -b "/dev/mapper/new_$mapping" ] || cryptsetup close "new_$mapping"; }

# luksFormat writes random data before its signature, so an interruption would leave a device that looks foreign. The header is
# built in memory instead, and its first sector, which marks it as unfinished, is written first (LUKS2 On-Disk Format, 2.1).
write_header() {
  [ -s "$key" ] || fail 'this node does not have the key'
  [ "$(sealed_line 1)" = "$(id_of "$key")" ] || fail 'the key is not sealed'
  holds unfinished
  truncate --size=$((header_bytes + 1048576)) "$TMPDIR/header"
  # a random key needs no costly derivation; DRBD 8.4 needs the sector size of the disk for its metadata
  cryptsetup luksFormat --batch-mode --type luks2 --cipher aes-xts-plain64 --key-size 512 --offset $((header_bytes / 512)) \
    --sector-size "$1" --pbkdf pbkdf2 --pbkdf-force-iterations 1000 --luks2-keyslots-size 2M \
    --subsystem cairn-unfinished --label "$(sealed_line 1)" --key-file "$key" "$TMPDIR/header"
  copy if="$TMPDIR/header" of="$device" count=4096
  copy if="$TMPDIR/header" of="$device" count="$header_bytes"
}

# Unwritten sectors decrypt to noise, and the layers above accept only a device that begins with zeros.
format() {
  ! is_ours || return 0
  ! is_mapped || fail "$mapping is open"
  drop_scratch
  size=$(($(blockdev --getsize64 "$device") - header_bytes))
  [ "$size" -ge 1048576 ] || fail "$device is too small"
  users=$(lsblk --noheadings --raw --output NAME -- "$device" | tail -n +2)
  [ -z "$users" ] || fail "$device is used by $users"
  write_header "$(blockdev --getss "$device")"
  cryptsetup open --type luks2 --key-file "$key" "$device" "new_$mapping"
  for at in 0 $((size - 1048576)); do copy if=/dev/zero of="/dev/mapper/new_$mapping" count=1048576 seek="$at"; done
  udevadm settle --timeout=30 || true
  drop_scratch
  record_size
  finish
}

finish() {
  cryptsetup config --subsystem cairn --label "$(id_of "$key")" "$device"
  sync "$device"
}

open() {
  if is_mapped; then
    maps_device || fail "$mapping is open on another device"
    dmsetup message "$mapping" 0 @cancel_deferred_remove
    return
  fi
  [ -s "$key" ] || unseal || [ -s "$key" ] || fail "waiting for the key; see 'cairn status'"
  tries=0
  while [ ! -b "$device" ] && [ "$tries" -lt 90 ]; do tries=$((tries + 1)); sleep 1; done
  is_ours || fail "$device: $(content)"
  # after a torn write, cryptsetup falls back to the second header, which may still say 'unfinished'
  cryptsetup luksDump "$device" | grep -q '^Subsystem:[[:space:]]*cairn$' || finish
  cryptsetup open --type luks2 --key-file "$key" "$device" "$mapping" || maps_device
  keep_size
  udevadm settle --timeout=30 || true
}

record_size() { echo $(($(blockdev --getsize64 "$device") - header_bytes)) > "$former"; sync --file-system "$former"; }
has_drbd() { blkid --probe --no-part-details --match-types drbd --output export "$@" -- "/dev/mapper/$mapping" | grep -q -x TYPE=drbd; }

# A disk that was enlarged without an apply still has DRBD's metadata at its former end.
keep_size() {
  [ -s "$former" ] && read -r size < "$former" && [ "$size" -lt "$(blockdev --getsize64 "/dev/mapper/$mapping")" ] || return 0
  has_drbd || ! has_drbd --size "$size" || cryptsetup resize --key-file "$key" --size $((size / 512)) "$mapping"
}

# Pacemaker's agent ends the users of a busy file system only after this; the kernel then removes the mapping.
close() {
  drop_scratch
  ! is_mapped || cryptsetup close "$mapping" || cryptsetup close --deferred "$mapping"
}

grow() { record_size; cryptsetup resize --key-file "$key" "$mapping"; }

# The signature goes last, so that an interrupted run is recognized.
erase() {
  ! is_mapped || fail "$mapping is open"
  holds luks unfinished
  drop_scratch
  copy if=/dev/zero of="$device" seek=4096 count=$((header_bytes - 4096))
  copy if=/dev/zero of="$device" count=4096
}

forget() {
  systemctl stop -- "$trial.timer" "$trial.service" 2> /dev/null || true
  rm -f "$key" "$typed" "$refused" "$former" "$sealed.new" "$sealed"
}

dependents() {
  # names with a backslash come quoted, as in "srv-my\\x2ddata.mount"
  for above in $(systemctl show --property=RequiredBy,WantedBy --value -- "$1" | sed 's/"//g; s/\\\\/\\/g'); do
    case $above in *.target | pacemaker.service) ;; *) printf '%s\n' "$above"; dependents "$above" ;; esac
  done
}

# Starts what has failed for lack of the key: systemd does not retry a unit whose dependency failed.
resume() {
  target=$(systemctl show --property=PartOf --value -- "$unit")
  if [ -n "$target" ]; then
    # Pacemaker retries by itself
    [ -e @pacemakerMarker@ ] || is_mapped || ! systemctl --quiet is-active -- "$target" || systemctl start --no-block -- "$target"
    return
  fi
  is_ours && systemctl start -- "$unit" || return 1
  for above in $(dependents "$unit" | sort -u); do
    [ "$(systemctl is-enabled -- "$above" 2> /dev/null)" != enabled ] || systemctl start --no-block -- "$above"
  done
}

# Runs from the boot until the key has been unsealed, even if somebody has typed it meanwhile.
await() {
  until { [ -s "$key" ] && [ ! -e "$typed" ]; } || unseal; do sleep 10; done
  watch || true
  # also if the mapping is open: a mount may have given up waiting for it
  until resume; do sleep 10; done
}

# Takes the recovery passphrase from standard input. A reinstalled node has no units yet.
unlock() { # ID
  had_key=$(ls "$key" 2> /dev/null) || true
  receive "$1"
  [ -n "$had_key" ] || : > "$typed"
  is_ours || return 0
  command -v cryptsetup > /dev/null || fail 'cryptsetup is missing: apt-get install cryptsetup-bin dmsetup'
  # a mapping that no unit closes would keep DRBD primary
  grep -qs '^PartOf=' "/etc/systemd/system/$unit" || open
  [ ! -e "/etc/systemd/system/$unit" ] || resume
}

case $verb in
  await | close | content | erase | first_key | forget | format | generate | grow | holds | is_ours | open | seal | try | unlock | unseal | watch | write_header)
    "$verb" "$@" ;;
  *) echo "unknown command: $verb" >&2; exit 64 ;;
esac

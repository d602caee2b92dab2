## The paths and the read-only functions of an encrypted layer, for its probe and for luks.sh.
## Inputs: layer device
mapping=luks_$layer
# Four lines: the key's ID, the unlock method, the ID of Tang's key or nothing, the sealed key.
sealed=/var/lib/cairn/luks/$layer.sealed
key=/run/cairn/luks/$layer.key
typed=/run/cairn/luks/$layer.typed
refused=/run/cairn/luks/$layer.refused

sealed_line() { [ ! -e "$sealed" ] || sed -n "$1p" "$sealed"; }
# A key has 256 random bits, so its digest helps nobody to guess it.
id_of() { sha256sum < "$1" | cut -c 1-32; }
tag() { printf '%s\n' "$found" | sed -n "s/^$1=//p"; }

# Prints absent, unreadable, blank, foreign WHAT, unfinished ID or luks ID.
content() {
  [ -e "$device" ] || { echo absent; return; }
  # reading a DRBD device blocks while its I/O is suspended
  ! grep -qs "^ *${device#/dev/drbd}: .* s.....$" /proc/drbd || { echo unreadable; return; }
  # an open mapping keeps the page cache alive, even of a disk that has failed
  blockdev --flushbufs "$device" 2> /dev/null || true
  zeros=0 probed=0
  cmp --silent --bytes=1048576 "$device" /dev/zero 2> /dev/null || zeros=$?
  [ "$zeros" -lt 2 ] || { echo unreadable; return; }
  found=$(blkid --probe --no-part-details --output export -- "$device") || probed=$?
  case $probed:$zeros:$(tag TYPE):$(tag SUBSYSTEM):$(tag LABEL) in
    2:0:*) echo blank ;;
    2:1:*) echo 'foreign data without a signature' ;;
    0:?:crypto_LUKS:cairn-unfinished:?*) echo "unfinished $(tag LABEL)" ;;
    0:?:crypto_LUKS:cairn:?*) echo "luks $(tag LABEL)" ;;
    0:*) echo "foreign $(tag TYPE)$(tag PTTYPE)" ;;
    8:*) echo 'foreign several signatures' ;;
    *) echo unreadable ;;
  esac
}

is_mapped() { [ -b "/dev/mapper/$mapping" ]; }
maps_device() {
  upper=$(readlink -f "/dev/mapper/$mapping") && lower=$(readlink -f "$device") &&
    [ -e "/sys/class/block/${upper##*/}/slaves/${lower##*/}" ]
}

report() {
  echo "content $(content)"
  [ ! -e "$sealed" ] || printf 'sealed %s\nmethod %s\ntang-key %s\n' "$(sealed_line 1)" "$(sealed_line 2)" "$(sealed_line 3)"
  [ ! -s "$key" ] || echo "key $(id_of "$key")"
  [ ! -e "$typed" ] || echo 'typed yes'
  [ ! -e "$refused" ] || echo 'refused yes'
  [ ! -e /dev/tpmrm0 ] || echo 'tpm yes'
  if ! is_mapped; then echo 'mapping none'; elif maps_device; then echo 'mapping open'; else echo 'mapping elsewhere'; fi
}

## The script for resources with external metadata. It is installed only on their nodes.
# sh drbd-metadata.sh state|check|up|create|erase|pair RESOURCE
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

state() { metadata_state; }
pair() { record "$(pair_line)"; }

check() {
  found=$(metadata_state)
  [ "$found" = paired ] || refuse "not attaching $disk: the metadata device $meta is $found; see 'cairn status'"
  [ -s "$pairing" ] || pair
}

# The unit retries if a device takes longer.
up() {
  tries=0
  until [ -b "$disk" ] && [ -b "$meta" ] || [ "$tries" -ge 90 ]; do tries=$((tries + 1)); sleep 1; done
  check
  exec /bin/sh @script@ up "$resource"
}

# The claim lets a later run recognize half-written metadata.
erase() {
  found=$(metadata_state)
  case $found in blank | orphaned | paired) ;; *) refuse "not overwriting $meta, which is $found" ;; esac
  [ -z "$(ls "$(sysfs "$meta")/holders")" ] || refuse "$meta is in use"
  record "$(claim_line)"
  dd if=/dev/zero of="$meta" bs=1M count=1 oflag=direct conv=fsync,notrunc status=none
}

# Without earlier metadata, drbdadm draws a new device UUID (drbdadm_usage_cnt.c, adm_create_md).
create() {
  erase
  drbdadm create-md "$resource/0" < /dev/null
  sync "$meta"
  pair
}

[ "$(readlink -m "$disk")" != "$(readlink -m "$meta")" ] || refuse "$meta is the backing disk itself"
case $verb in
  state | check | up | create | erase | pair) "$verb" ;;
  *) echo "unknown command: $verb" >&2; exit 64 ;;
esac

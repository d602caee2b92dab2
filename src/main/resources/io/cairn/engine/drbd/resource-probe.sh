## Probe: the markers, units, backing disk and metadata of one resource.
## DrbdProbes prepends the variables that it reads.
## Inputs: active base changed enabled growing limit line_end mark meta name protection restoring roles secret units (DrbdProbes and the survey set them)
all_zero() { # from to: exits 0 when every byte between is zero; otherwise prints why
  hole=$D/zero.$name; at=$1; result=0 # the survey removes $D, also when this is killed
  while [ "$at" -lt "$2" ]; do
    count=$(($2 - at)); [ "$count" -le 67108864 ] || count=67108864
    if ! dd if="$disk" of="$hole" bs=4M iflag=direct,skip_bytes,count_bytes skip="$at" \
      count="$count" conv=sparse status=none; then
      echo "it cannot be read at byte $at"; result=2; break
    fi
    [ "$(stat --format=%b "$hole")" = 0 ] || { echo "there is data behind byte $at"; result=1; break; }
    at=$((at + count))
    [ $(($(date +%s%N) - begun)) -lt 120000000000 ] || {
      echo "reading it took too long"; result=2; break; }
  done
  rm -f "$hole"; return $result
}
## what disks-probe.sh has found
sum='' device='' size='' known='' found=''
if [ "${shared_disks_exit-}" = 0 ]; then
  set -f; IFS=$line_end
  for line in ${shared_disks-}; do
    case $line in
      "$name:secret "*) sum=${line#* } ;;
      "$name:device "*) device=${line#* } ;;
      "$name:size "*) size=${line#* } ;;
      "$name:ids "*) known=${line#* } ;;
      "${device##*/} "*) line=${line#* }; found=$found${line#"${line%%[! ]*}"}$line_end ;;
    esac
  done
  set +f; unset IFS
fi
for file in "$mark" "$roles" "$growing" "$changed"; do
  [ -e "$file" ] || continue
  [ -s "$file" ] || echo "text $file "
  while IFS= read -r line || [ -n "$line" ]; do echo "text $file $line"; done < "$file"
done
[ ! -e "$restoring" ] || echo "going-back-to $(sed -n 's/^# snapshot //p' "$restoring")"
[ ! -e "$restoring" ] || sed -n 's/^# keep /keeping /p' "$restoring"
if { [ -e "$protection/uuid" ] || [ -e "$protection/directories" ]; } && { [ -e "$protection/undoing" ] || [ ! -e "$protection/switched" ]; }; then echo protection-pending; fi
if [ -s "$secret" ]; then sum=${sum:-$(sha256sum "$secret")}; echo "secret ${sum%% *}"; fi
for unit in $units; do unit "$unit"; echo "unit $unit $enabled $active"; done
if [ -n "$meta" ] && [ -z "$blocked" ]; then
  external=$(metadata_state 2>/dev/null); echo "external $external"
fi
if [ ! -b "$disk" ]; then
  echo absent; disk=$base; [ -b "$disk" ] || exit 0
  is=base size='' known='' found=''
else is="device ${device:-$(readlink -f "$disk")}"
fi
# a stacked resource is backed by a DRBD device, and reading a suspended one blocks
case $is in 'device /dev/drbd'*)
  ! grep -qs "^ *${is#device /dev/drbd}: .* s.....$" /proc/drbd || blocked='its I/O is suspended' ;;
esac
if [ -n "$blocked" ]; then
  [ "$is" = base ] || ! read -r sectors < "/sys/class/block/${is##*/}/size" || echo "$is $((sectors * 512))"
  # the kernel knows the generation identifiers of an attached disk; drbdmeta would read it
  ids=$(drbdsetup get-gi "$(drbdadm sh-minor "$name")" 2>/dev/null) || ids=
  case $ids in [0-9A-F]*) echo "ids $ids" ;; *) echo "unreadable $blocked" ;; esac
  exit 0
fi
# DRBD bypasses this device's page cache: data cached from its end before it grew may be stale
[ -n "$size" ] || size=$(blockdev --getsize64 --flushbufs "$disk" 2>/dev/null) || true
echo "$is $size"
[ -n "$found" ] || found=$(wipefs --no-act --noheadings --output TYPE,UUID "$disk" 2>&1) || { echo "unreadable $found"; exit 0; }
others=0; IFS=$line_end
for signature in $found; do
  echo "signature $signature"
  case $signature in drbd*) ;; *) others=1 ;; esac
done
unset IFS
ids=; until=$size
# after the disk has grown, the metadata is not at its end until DRBD is resized, but the kernel knows it
[ -n "$known" ] || known=$(drbdadm get-gi "$name" 2>/dev/null) || known=
if [ -n "$meta" ]; then
  # external metadata counts only for the disk that it describes
  case $external:$found in
    paired:*) ids=${known:-$(drbdmeta - v08 "$meta" flex-external get-gi 2>&1)} || ids=; echo "ids $ids" ;;
    bypassed:*) ! is_attached || echo "ids $known" ;;
    unreadable:*) echo "unreadable it or $meta gives an I/O error"; exit 0 ;;
    *:drbd*) echo 'carries internal DRBD metadata'; exit 0 ;;
  esac
  known=; found=
fi
case "$known $found" in [0-9A-F]*|*drbd*)
  ids=${known:-$(drbdmeta - v08 "$disk" internal get-gi 2>&1)} || ids=
  echo "ids $ids"
  # internal metadata is at the end (User's Guide 8.4, "Estimating meta data size")
  until=$((size - (((size / 512 + 262143) / 262144) * 8 + 72) * 512))
  # DRBD 9 has another format, with the same signature (drbdmeta-9.0(8))
  [ -n "$ids" ] || case $(drbdmeta - v09 "$disk" internal dump-md 2>&1) in
    *'version "v09"'* | *unclean*) echo 'format 9' ;;
  esac ;;
esac
case "$others $ids" in
  "0 "|"0 0000000000000004:0000000000000000:"*) ;;
  *) exit 0 ;;
esac
begun=$(date +%s%N)
why=$(all_zero 0 1048576) && begins=0 || begins=$?
if [ "$begins" = 2 ]; then echo "unreadable $why"
elif [ "$begins" != 0 ]; then echo "carries $why"
elif [ "$size" -gt "$limit" ]; then echo "unproven it is too large to be read in full"
elif why=$(all_zero 1048576 "$until"); then
  echo "zero $until $((($(date +%s%N) - begun) / 1000000))"
else echo "unproven $why"; fi

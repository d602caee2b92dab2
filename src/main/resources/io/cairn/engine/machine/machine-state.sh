## A part of machine.sh: the volumes with the UEFI variables and the TPM's state (decision 0043).
## Inputs: name

nvram_volume() { declared "<nvram .*<source dev='\([^']*\)'"; }
tpm_volume() { declared '<?cairn-tpm \([^ ]*\) '; }
# A new volume begins with 4 KiB of zeros (lvcreate(8), --zero).
is_new() { first_block "$1" | cmp --silent --bytes=4096 - /dev/zero; }

# The store is at the end of the volume; see Ovmf.java. The first block names its template, and is written last. The keys of
# Secure Boot are in the template, so another template needs a new store.
prepare_nvram() {
  device=$(nvram_volume) template=$(declared "<nvram template='\([^']*\)'") size=@nvramSize@
  [ "$(blockdev --getsize64 "$device")" = "$size" ] || refuse "$device must have exactly $size bytes for the UEFI variables"
  label="Cairn: UEFI variables from ${template##*/}"
  found=$(first_block "$device" | tr -c -d '[:print:]')
  if [ "$found" != "$label" ]; then
    case $found in
      'Cairn: UEFI variables from '*) echo "secure-boot has changed: resetting the UEFI variables of $name" >&2 ;;
      *) is_new "$device" || refuse "$device holds other data than UEFI variables" ;;
    esac
    head -c $((size - $(stat --dereference --format=%s "$template"))) /dev/zero | cat - "$template" |
      dd of="$device" bs=64K iflag=fullblock oflag=direct conv=fsync status=none
    echo "$label" | dd of="$device" bs=4096 oflag=direct conv=sync,fsync status=none
  fi
  # for unbooted.sh; field 7 counts the written sectors (Linux, Documentation/block/stat.rst)
  boot=$(realpath "$(declared "  <source dev='\([^']*\)'" | head -n 1)")
  awk '{ print FILENAME, $7 }' "/sys/class/block/${boot##*/}/stat" > "/run/cairn/machines/$name.written"
}

# swtpm replaces its state by a rename, so a power cut leaves the old or the new one (its src/swtpm/swtpm_nvstore_dir.c).
# mke2fs writes the superblock last.
mount_tpm() {
  device=$(tpm_volume) directory=$(declared '<?cairn-tpm [^ ]* \([^ ]*\) ')
  [ -n "$device" ] && ! mountpoint --quiet -- "$directory" || return 0
  ! is_new "$device" || mkfs.ext4 -q -F -b 4096 -L cairn-tpm -E lazy_itable_init=0 "$device"
  [ "$(blkid --probe --match-tag LABEL --output value -- "$device")" = cairn-tpm ] || refuse "$device holds other data than a TPM's state"
  # 1: errors were corrected (e2fsck(8))
  e2fsck -p "$device" > /dev/null || [ $? = 1 ] || refuse "the file system with the TPM's state needs a repair: e2fsck $device"
  mkdir -p "$directory"
  # without the volume, "virsh start" would give the guest a new TPM
  chattr +i "$directory" 2> /dev/null || true
  # the definition may change while the VM runs
  echo "$directory" > "/run/cairn/machines/$name.tpm"
  mount -t ext4 -o sync,nodev,nosuid,noexec "$device" "$directory"
}

# The mount would keep DRBD from being demoted. swtpm ends a moment after QEMU (its --terminate). libvirt may not answer.
release_tpm() {
  directory=$(cat "/run/cairn/machines/$name.tpm" 2> /dev/null) && mountpoint --quiet -- "$directory" || return 0
  ! { qemu=$(cat "/run/libvirt/qemu/$name.pid") && kill -0 "$qemu"; } 2> /dev/null || return 0
  waited=0
  until umount -- "$directory" 2> /dev/null || ! mountpoint --quiet -- "$directory"; do
    [ $waited -lt 20 ] || refuse "$directory is busy"
    waited=$((waited + 1)); sleep 1
  done
}

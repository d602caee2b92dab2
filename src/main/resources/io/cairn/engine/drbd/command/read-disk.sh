## Step: reads a whole backing disk beside DRBD, which would detach it at the first error (drbd_int.h, __drbd_chk_io_error_).
disk=@disk@
size=$(blockdev --getsize64 "$disk")
at=0
while [ "$at" -lt "$size" ]; do
  progress "$((at * 100 / size)) % read"
  dd if="$disk" of=/dev/null bs=4M iflag=direct,skip_bytes skip="$at" count=256 status=none || {
    echo "$disk has an unreadable sector after byte $at. It has the only copy: back the data up now, and repair the disk." >&2
    exit 1
  }
  at=$((at + 1073741824))
done

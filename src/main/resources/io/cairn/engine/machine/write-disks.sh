## Functions that write images onto block devices, after those of open-image.sh.
## Inputs: image size
## The mark is on the device, so that it moves with the data in a failover. It follows a sector of zeros, where a partition
## table would be.
write_block() { dd of="$1" bs=4096 count=1 iflag=fullblock oflag=direct conv=notrunc,fsync status=none; }
mark() { { head -c 512 /dev/zero; echo @mark@; head -c 4096 /dev/zero; } 2> /dev/null | write_block "$1"; }
is_marked() { dd if="$1" bs=4096 count=1 iflag=direct status=none | grep -q -a @mark@; }
is_blank() { cmp --silent --bytes=4096 "$1" /dev/zero && found=$(wipefs --no-act --noheadings -- "$1") && [ -z "$found" ]; }

require_room() { # DEVICE
  room=$(blockdev --getsize64 "$1")
  [ "$size" -le "$room" ] || refuse_image "$image is a disk of $size bytes, and $1 has $room"
}

unmark() { ! is_marked "$1" || head -c 4096 /dev/zero | write_block "$1"; }

# The first MiB of each image waits in $heads until all images are written, so that a repeated run writes them all again.
heads=$(mktemp -d)
write_body() { # DEVICE
  qemu-img dd --image-opts -O raw bs=1M count=1 "if=$(image_options '')" "of=$heads/${1##*/}"
  [ "$size" -le 1048576 ] || convert_image -n -t none --image-opts --target-image-opts \
    "driver=raw,offset=1048576,$(image_options file.)" "driver=raw,offset=1048576,file.driver=host_device,file.filename=$1"
  dd if="$heads/${1##*/}" of="$1" bs=4096 skip=1 seek=1 oflag=direct conv=notrunc,fsync status=none
}
write_head() { [ ! -e "$heads/${1##*/}" ] || write_block "$1" < "$heads/${1##*/}"; }

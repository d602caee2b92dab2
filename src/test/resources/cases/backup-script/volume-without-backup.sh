# A volume is not written to unless the backup exists, is of this layer, and can be read to its end.
volume raw 8M
scribble 0 8
before=$(sha256sum < "$device")
untouched() {
  refused "$1" node find raw "$2" "$device"
  refused "$1" node write raw "$2" "$device"
  same "$(sha256sum < "$device")" "$before"
}
untouched 'there is no backup of raw' latest
untouched 'there is no backup deadbeef' deadbeef
echo other | restic backup --host c --tag other --stdin --stdin-filename other.img
untouched 'has no image of raw' "$(ids other)"

node run raw "$device"
scribble 0 8
before=$(sha256sum < "$device")
pack=$(find /mnt/backup/data -type f -size +1M)
cp "$pack" pack
dd if=/dev/zero of="$pack" bs=1K seek=6000 count=1 conv=notrunc status=none
untouched 'cannot be read' latest

# the repository fails between the two steps
cp pack "$pack"
node find raw latest "$device"
echo 'exit 1' > before-dump
refused 'nothing was written' node write raw latest "$device"
same "$(sha256sum < "$device")" "$before"

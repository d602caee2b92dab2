# The backup that was found is written, and zeros are written only over what is not zero.
volume raw 64M
scribble 0 1
scribble 40 1
wanted=$(sha256sum < "$device")
node run raw "$device"
node verify raw "$device"
node find raw latest "$device"
scribble 0 1
scribble 20 1
node run raw "$device"
node write raw latest "$device"
same "$(sha256sum < "$device")" "$wanted"
[ "$(du -m raw.img | cut -f 1)" -le 4 ] || failed "$(du -m raw.img | cut -f 1) MiB are allocated"

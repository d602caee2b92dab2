# A volume whose restore broke off is not backed up over the backup that it needs.
volume raw 8M
scribble 0 8
wanted=$(sha256sum < "$device")
node run raw "$device"
node find raw latest "$device"
echo 'real-restic "$@" | head -c 3M; exit 1' > before-dump
refused 'could not be read completely' node write raw latest "$device"
refused 'was interrupted' node run raw "$device"
# after a failover: the other node has the device, and none of this node's state
mkdir first-node
mv $home/raw.* first-node
refused 'was interrupted' node run raw "$device"
rm before-dump
node write raw latest "$device"
same "$(sha256sum < "$device")" "$wanted"
# and back
mv first-node/* $home
node run raw "$device"

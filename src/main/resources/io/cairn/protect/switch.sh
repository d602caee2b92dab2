## Step: puts the file system under DRBD. Until the marker "switched" exists, the resource has never
## been connected or mounted, so an interrupted run begins again.
## Inputs: disk mount record
! is_mounted || refuse_other_users
keep_fstab_retired
progress 'stopping the services'
stop_and_unmount
if is_retired; then
@takeDown@
fi
is_closed || resume "$disk is still open, perhaps in the mount namespace of a container"
ends_before @usable@ || resume "The file system reaches into the space for DRBD's metadata"

# first: a boot would fail on this line once the volume has another label or a second signature
retire_fstab
is_retired || resume "/etc/fstab has no line for $mount"
replace "$record/switching" true
chattr +i -- "$mount"
relabel @label@

progress 'creating the metadata'
@createMetadata@
@promote@
@writeUnits@
sync --file-system /etc/systemd/system
replace "$record/switched" true
progress 'starting the services'
systemctl start -- @units@

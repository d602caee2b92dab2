## Step: puts the file system under DRBD. Until the marker "switched" exists, the resource has never
## been connected or mounted, so an interrupted run begins again.
## Inputs: disk mount record resource
refuse_other_users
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
# Promoted before it can connect: new metadata makes a sync target for any peer with data,
# and a generation of its own never does (drbd_receiver.c, drbd_uuid_compare).
drbdsetup new-resource "$resource"
drbdsetup new-minor "$resource" @minor@ 0
drbdadm attach "$resource"
@isJustCreated@
@isAlone@
drbdadm primary --force "$resource"
# The marker for a boot without the peer names the previous generation, which is no random one yet.
drbdadm new-current-uuid "$resource/0"
@markAlone@
@writeUnits@
sync --file-system /etc/systemd/system
replace "$record/switched" true
progress 'starting the services'
systemctl start -- @units@

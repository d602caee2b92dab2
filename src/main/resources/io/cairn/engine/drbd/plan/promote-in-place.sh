## Step: makes a disk with data and new metadata the primary replica.
## Inputs: resource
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

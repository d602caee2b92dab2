package io.cairn.diagnostic;

import static io.cairn.diagnostic.Takeover.MANUAL;
import static io.cairn.diagnostic.Takeover.POSSIBLE;
import static io.cairn.diagnostic.Takeover.PREVENTED;
import static io.cairn.diagnostic.Takeover.UNCERTAIN;

/**
 * The catalogue of the engines' findings. An id is never reused or removed: scripts match it. Two
 * entries share an id where one finding has two titles. Each entry declares what it means for a
 * {@link Takeover}.
 */
public enum Code implements MessageCode {
  ADDRESS_NO_BALANCE_TARGET("ADDRESS-01", POSSIBLE, "No other node to balance connections to"),
  ADDRESS_TOO_MANY_PORTS("ADDRESS-02", POSSIBLE, "Too many balanced ports for one floating IP"),
  ADDRESS_ROUTE_FAILS("ADDRESS-03", UNCERTAIN, "A route command fails"),
  ADDRESS_ROUTED_ELSEWHERE(
      "ADDRESS-04", POSSIBLE, "Clients are not sent to the node with the floating IP"),
  ADDRESS_ROUTE_FILE("ADDRESS-05", UNCERTAIN, "A file of the route commands cannot be written"),
  ADDRESS_ROUTE_MISSING("ADDRESS-06", PREVENTED, "The node lacks the route commands"),

  ADOPT_NOT_CHECKED("ADOPT-01", POSSIBLE, "Part of the cluster could not be checked"),
  ADOPT_FILES_DIFFER("ADOPT-02", POSSIBLE, "Configuration differs between nodes"),
  ADOPT_NOT_APPLIED(
      "ADOPT-03", POSSIBLE, "Running DRBD resource differs from its configuration file"),
  ADOPT_NOT_REPLICATED("ADOPT-04", POSSIBLE, "DRBD resource is not replicating"),
  ADOPT_NO_FENCING("ADOPT-05", POSSIBLE, "No fencing (STONITH)"),
  ADOPT_NO_RESOURCE_FENCING("ADOPT-06", POSSIBLE, "DRBD can promote a stale replica"),
  ADOPT_DISCARDS_DATA("ADOPT-07", POSSIBLE, "Automatic split-brain recovery discards data"),
  ADOPT_KERNEL_NAME("ADOPT-08", POSSIBLE, "Backing disk has no persistent name"),
  ADOPT_MOUNTED_AT_BOOT("ADOPT-09", POSSIBLE, "Replicated file system is mounted at boot"),
  ADOPT_STARTS_AT_BOOT(
      "ADOPT-10", POSSIBLE, "Resource also starts at boot, outside the cluster manager"),
  ADOPT_MISSING_CONSTRAINT("ADOPT-11", POSSIBLE, "Resource is not tied to the DRBD primary"),
  ADOPT_LEFTOVER_CONSTRAINT(
      "ADOPT-12", POSSIBLE, "Temporary location constraint is still in place"),
  ADOPT_MAINTENANCE_MODE("ADOPT-13", POSSIBLE, "Maintenance mode or standby is still on"),
  ADOPT_ONE_LINK("ADOPT-14", POSSIBLE, "Cluster communication has only one link"),
  ADOPT_FILTER_MATCHES_NOTHING("ADOPT-15", POSSIBLE, "LVM filter pattern matches no device"),
  ADOPT_BACKING_DISK_SCANNED("ADOPT-16", POSSIBLE, "LVM scans the backing disk of a DRBD resource"),
  ADOPT_POOL_CAN_FILL("ADOPT-17", POSSIBLE, "Thin pool can fill up"),
  ADOPT_ARRAY_DEGRADED("ADOPT-18", POSSIBLE, "RAID array is degraded"),
  ADOPT_HEARTBEAT_TIMING("ADOPT-19", POSSIBLE, "Inconsistent Heartbeat timing"),
  ADOPT_HEARTBEAT_CRC("ADOPT-20", POSSIBLE, "Heartbeat messages are not authenticated"),
  ADOPT_PACEMAKER_DOWN("ADOPT-21", POSSIBLE, "Pacemaker does not run"),
  ADOPT_RESOURCE_FAILED("ADOPT-22", POSSIBLE, "Pacemaker resource or node has failed"),
  ADOPT_REFUSED("ADOPT-23", POSSIBLE, "Cluster cannot be handed over"),
  ADOPT_CHANGES_LAYERS("ADOPT-24", POSSIBLE, "Cluster file asks for more than the hand-over"),
  ADOPT_PENDING("ADOPT-25", UNCERTAIN, "Hand-over is not finished"),
  ADOPT_ENDS_FAILOVER("ADOPT-26", POSSIBLE, "Hand-over ends automatic failover"),
  ADOPT_NOT_HANDED_OVER("ADOPT-27", POSSIBLE, "The layers are not Cairn's yet"),

  BACKUP_FAILED("BACKUP-01", POSSIBLE, "Last backup failed"),
  BACKUP_OVERDUE("BACKUP-02", POSSIBLE, "Backup overdue"),
  BACKUP_LIVE("BACKUP-03", POSSIBLE, "Backup without a snapshot"),
  BACKUP_RESTORE_TEST("BACKUP-04", POSSIBLE, "Restore test failed or not run"),
  BACKUP_FROM_FUTURE("BACKUP-05", POSSIBLE, "Backup from the future"),
  BACKUP_LEFTOVER_SNAPSHOT("BACKUP-06", POSSIBLE, "Snapshot left by an interrupted backup"),
  BACKUP_LAST_WAS_LIVE("BACKUP-07", POSSIBLE, "Last backup made without a snapshot"),
  BACKUP_NOT_PRUNED("BACKUP-08", POSSIBLE, "Old backups not deleted"),
  BACKUP_NO_SNAPSHOT_SPACE("BACKUP-09", POSSIBLE, "No space for the snapshots of backups"),
  BACKUP_SEVERAL_RESOURCES(
      "BACKUP-10", POSSIBLE, "Backups of a service are from different points in time"),

  CLOUD_FOREIGN_NETWORK("CLOUD-01", POSSIBLE, "Network was not created by Cairn"),
  CLOUD_UNDECLARED_PORT("CLOUD-02", POSSIBLE, "Port is not in the cluster file"),
  CLOUD_SAME_HOST("CLOUD-03", POSSIBLE, "Replicas share a compute host"),
  CLOUD_NOT_IN_GROUP("CLOUD-04", POSSIBLE, "Instance is not in the anti-affinity group"),
  CLOUD_DIFFERS("CLOUD-05", POSSIBLE, "Cloud resource differs from the cluster file"),

  COMPOSE_UNSUPPORTED("COMPOSE-01", PREVENTED, "A Compose application cannot run here"),
  COMPOSE_FILE_MISSING(
      "COMPOSE-02", POSSIBLE, "The workstation lacks a file of a Compose application"),
  COMPOSE_UNMANAGED("COMPOSE-03", POSSIBLE, "Containers outside the Compose project"),

  DISK_NOT_FOUND("DISK-01", POSSIBLE, "Disk not found"),
  DISK_NOT_BLANK("DISK-02", POSSIBLE, "Disk is not blank"),
  DISK_TOO_SMALL("DISK-03", POSSIBLE, "Partitions larger than the disk"),
  DISK_PARTITION_LARGER("DISK-04", POSSIBLE, "Partition larger than declared"),
  DISK_DUPLICATE_PARTITION("DISK-05", POSSIBLE, "Duplicate partition name on another disk"),
  DISK_SIZES_DIFFER("DISK-06", POSSIBLE, "Peers of different size"),
  DISK_IN_USE("DISK-07", POSSIBLE, "Disk is in use"),
  DISK_NO_SPACE_TO_GROW("DISK-08", POSSIBLE, "No free space after the partition"),
  DISK_EXISTING_NOT_FOUND("DISK-09", POSSIBLE, "Existing partition not found"),
  DISK_TABLE_NOT_GPT("DISK-10", POSSIBLE, "Shared disk has no readable GPT"),
  DISK_FOREIGN_PARTITION("DISK-11", POSSIBLE, "Partition not created by Cairn"),
  DISK_EXISTING_ON_DRBD("DISK-12", POSSIBLE, "Existing device is on DRBD"),
  DISK_SHARED_LUN("DISK-13", POSSIBLE, "Several nodes use the same LUN"),

  DRBD_NO_STACKED_ADDRESS("DRBD-01", POSSIBLE, "Third node cannot reach the first two"),
  DRBD_NODE_WITHOUT_REPLICA("DRBD-02", POSSIBLE, "Preferred or source node has no replica"),
  DRBD_NO_PEER_ADDRESS("DRBD-03", POSSIBLE, "Peers cannot reach each other"),
  DRBD_ASYNCHRONOUS("DRBD-04", POSSIBLE, "Last writes can be lost"),
  DRBD_RESERVED_NAME("DRBD-05", POSSIBLE, "Resource name is reserved"),
  DRBD_UNKNOWN_BANDWIDTH("DRBD-06", POSSIBLE, "Bandwidth of the WAN link is unknown"),
  DRBD_UNENCRYPTED("DRBD-07", POSSIBLE, "Replication is not encrypted"),
  DRBD_SYNCHRONOUS_WAN("DRBD-08", POSSIBLE, "Each write waits for the other site"),
  DRBD_DISK_NOT_FOUND("DRBD-10", POSSIBLE, "Disk not found"),
  DRBD_METADATA_UNREADABLE("DRBD-11", POSSIBLE, "DRBD metadata cannot be read"),
  DRBD_UNKNOWN_METADATA("DRBD-12", POSSIBLE, "Disk belongs to an unknown DRBD resource"),
  DRBD_DISK_IN_USE("DRBD-13", POSSIBLE, "Disk is in use"),
  DRBD_DISK_NOT_BLANK("DRBD-14", POSSIBLE, "Disk is not blank"),
  DRBD_SIZES_DIFFER("DRBD-15", POSSIBLE, "Backing disks differ in size"),
  DRBD_GROWTH_NEEDS_ALL_NODES(
      "DRBD-16", POSSIBLE, "A resource on three nodes only grows while all three are connected"),
  DRBD_THIRD_REPLICA_NEEDS_LAYER(
      "DRBD-17", POSSIBLE, "A third replica of an existing resource needs a separate layer"),
  DRBD_REMAINING_REPLICA_STALE("DRBD-18", POSSIBLE, "The remaining replica is not up to date"),
  DRBD_DISK_TOO_SMALL("DRBD-19", POSSIBLE, "Disk is too small for the replica"),
  DRBD_SPLIT_BRAIN("DRBD-20", POSSIBLE, "Split brain"),
  DRBD_TWO_PRIMARIES("DRBD-21", POSSIBLE, "Primary on both nodes"),
  DRBD_STANDALONE("DRBD-22", POSSIBLE, "Node is StandAlone"),
  DRBD_DISCONNECTED("DRBD-23", POSSIBLE, "Nodes are not connected"),
  DRBD_NONE_UP_TO_DATE("DRBD-24", POSSIBLE, "No replica is up to date"),
  DRBD_DISKLESS("DRBD-25", POSSIBLE, "Node has lost its disk"),
  DRBD_OUT_OF_SYNC("DRBD-26", UNCERTAIN, "Replicas differ"),
  DRBD_ONE_REPLICA("DRBD-27", POSSIBLE, "Only one replica"),
  DRBD_REPLICA_MISSING("DRBD-27", POSSIBLE, "A replica is missing"),
  DRBD_NO_REPLICA("DRBD-28", POSSIBLE, "No replica is left"),
  DRBD_RESTORE_INCOMPLETE("DRBD-29", UNCERTAIN, "A snapshot restore is incomplete"),
  DRBD_MODULE_UNSUPPORTED("DRBD-30", POSSIBLE, "DRBD module is missing or not supported"),
  DRBD_COMMON_EDITED("DRBD-31", POSSIBLE, "DRBD's common settings were edited"),
  DRBD_NOT_INCLUDED("DRBD-32", POSSIBLE, "drbd.conf does not include the resource files"),
  DRBD_MINOR_OR_PORT_DIFFERS("DRBD-33", POSSIBLE, "Nodes disagree on minor or port"),
  DRBD_FOREIGN_RESOURCE("DRBD-34", POSSIBLE, "Resource was not created by Cairn"),
  DRBD_VERSIONS_DIFFER("DRBD-35", POSSIBLE, "Nodes run different versions"),
  DRBD_RESYNC_SNAPSHOT_LEFT("DRBD-36", POSSIBLE, "Snapshot from before a resync still exists"),
  DRBD_RESYNC_INCOMPLETE(
      "DRBD-37", POSSIBLE, "Resync is incomplete; the replica can be restored from its snapshot"),
  DRBD_CANNOT_INSERT("DRBD-38", POSSIBLE, "A resource cannot be inserted below this data"),
  DRBD_STACKED_ON_TOP("DRBD-39", POSSIBLE, "Another resource is stacked on this one"),
  DRBD_PEERS_CHANGED(
      "DRBD-40", POSSIBLE, "An existing resource has other nodes than the file declares"),
  DRBD_UNDER_PACEMAKER(
      "DRBD-41", POSSIBLE, "Pacemaker is in control, but the file declares manual failover"),
  DRBD_UNDECLARED("DRBD-42", POSSIBLE, "Created by Cairn, but not in the cluster file"),
  DRBD_OTHER_RESOURCE("DRBD-43", POSSIBLE, "Disk belongs to a resource with another name"),
  DRBD_UNRELATED_DATA("DRBD-44", POSSIBLE, "Replicas hold unrelated data"),
  DRBD_IO_SUSPENDED("DRBD-45", POSSIBLE, "I/O is suspended"),
  DRBD_RESYNC_PAUSED("DRBD-46", POSSIBLE, "Resync is paused"),
  DRBD_VERSION_9_METADATA("DRBD-47", POSSIBLE, "Disk belongs to a resource of DRBD 9"),
  DRBD_OTHER_VERSION_AT_BOOT("DRBD-48", POSSIBLE, "Another DRBD version would load after a reboot"),
  DRBD_GROUP_SPLIT("DRBD-49", POSSIBLE, "A service's resources are primary on different nodes"),
  DRBD_GROUP_MEMBER_NOT_PRIMARY(
      "DRBD-50", POSSIBLE, "A resource must be primary before it joins a running one"),
  DRBD_UNPROVED_REPLICA("DRBD-51", POSSIBLE, "The only attached replica may be stale"),
  DRBD_OUTDATED_SCRIPT("DRBD-52", POSSIBLE, "The node's DRBD script needs an update"),
  DRBD_NO_PEER_YET("DRBD-53", POSSIBLE, "The resource has no peer yet"),
  DRBD_FIRST_PEER_FIRST("DRBD-54", POSSIBLE, "Add the second replica on its own first"),
  DRBD_HAD_PEER("DRBD-55", POSSIBLE, "The replica has had a peer"),
  DRBD_LAG("DRBD-90", POSSIBLE, "The replica at the other site is too far behind"),
  DRBD_LAG_UNKNOWN("DRBD-91", POSSIBLE, "The lag of the replica at the other site is unknown"),
  DRBD_METADATA_MOVED("DRBD-93", POSSIBLE, "DRBD's metadata cannot move"),
  DRBD_METADATA_DEVICE("DRBD-94", POSSIBLE, "The metadata device cannot be used"),
  DRBD_METADATA_SIZE("DRBD-95", POSSIBLE, "The metadata device has an unsuitable size"),
  DRBD_BACKING_VOLUME_CHANGES(
      "DRBD-89", POSSIBLE, "The file names another volume than the replica's"),
  DRBD_METADATA_UNPAIRED("DRBD-96", POSSIBLE, "No metadata describes the data on the backing disk"),
  DRBD_REPLICA_BYPASSED("DRBD-97", PREVENTED, "An attached replica was written to without DRBD"),

  EXPORT_FOREIGN("EXPORT-01", POSSIBLE, "The node's server has exports of its own"),
  EXPORT_NO_SECRET("EXPORT-02", UNCERTAIN, "Password is not set"),
  EXPORT_SECRET_DIFFERS("EXPORT-03", UNCERTAIN, "Password differs between the nodes"),
  EXPORT_SHARED_FILE_SYSTEM(
      "EXPORT-04", POSSIBLE, "NFS clients can reach other data on the file system"),
  EXPORT_SWAPS_DISK("EXPORT-05", POSSIBLE, "The disk of a logged-in initiator would change"),
  EXPORT_ASYNCHRONOUS("EXPORT-06", POSSIBLE, "A failover can hand older data to running clients"),
  EXPORT_UNSYNCED_COPIES(
      "EXPORT-07", POSSIBLE, "A failover can undo copies and renames on an SMB share"),
  EXPORT_OUTSIDE_ROOT("EXPORT-08", POSSIBLE, "No client can mount an NFS export"),

  FS_DISK_NOT_FOUND("FS-01", POSSIBLE, "Disk not found"),
  FS_NOT_BLANK("FS-02", POSSIBLE, "Device is not blank"),
  FS_DEVICE_IN_USE("FS-03", POSSIBLE, "Device in use"),
  FS_WRONG_DEVICE("FS-04", UNCERTAIN, "Mounted from the wrong device"),
  FS_MOUNT_POINT_NOT_EMPTY("FS-05", UNCERTAIN, "Mount point is not an empty directory"),
  FS_MOUNTED_TWICE("FS-06", POSSIBLE, "File system mounted on two nodes"),
  FS_READ_ONLY("FS-07", POSSIBLE, "File system went read-only"),
  FS_DEVICE_ERRORS("FS-08", POSSIBLE, "Btrfs reports device errors"),
  FS_OTHER_NAME("FS-09", POSSIBLE, "File system created under another name"),
  FS_MOUNTED_ELSEWHERE("FS-10", POSSIBLE, "File system mounted elsewhere than declared"),
  FS_UNDECLARED("FS-11", POSSIBLE, "Mount not declared in the cluster file"),
  FS_FEW_INODES("FS-12", POSSIBLE, "File system is running out of inodes"),
  FS_SECTOR_SIZES_DIFFER("FS-13", UNCERTAIN, "Replicas on disks with different sector sizes"),
  FS_RECORDED_ERRORS("FS-14", POSSIBLE, "ext4 has recorded errors"),
  FS_SHUT_DOWN("FS-15", POSSIBLE, "File system has shut down"),
  FS_FULL("FS-16", POSSIBLE, "File system is full"),
  FS_XFS_CORRUPTION("FS-17", POSSIBLE, "XFS has detected corruption"),
  FS_DLM_CANNOT_FENCE("FS-18", UNCERTAIN, "DLM cannot confirm a fencing"),

  FW_NO_ADDRESS("FW-01", POSSIBLE, "Node without an address"),
  FW_FORWARDED_PORTS("FW-02", POSSIBLE, "Forwarded ports bypass the firewall"),
  FW_RANGE_DOES_NOT_RESTRICT("FW-03", POSSIBLE, "A port range does not restrict a service's port"),
  FW_SERVICE_CLOSED("FW-04", POSSIBLE, "The firewall opens no port for a service"),
  FW_TUNNEL_CLOSED("FW-05", POSSIBLE, "The firewall would close the port of a VPN"),

  GL_NO_QUORUM("GL-01", POSSIBLE, "Two replicas cannot keep quorum"),
  GL_BRICKS_DIFFER("GL-02", POSSIBLE, "The volume's bricks differ from the cluster file"),
  GL_BRICK_DOWN("GL-03", POSSIBLE, "A brick does not run"),
  GL_PEERS_DISCONNECTED("GL-04", POSSIBLE, "GlusterFS peers are disconnected"),
  GL_TLS_NEEDS_STOP("GL-05", POSSIBLE, "TLS can only be switched while the volume is stopped"),
  GL_FOREIGN_KEY("GL-06", POSSIBLE, "A GlusterFS TLS key that Cairn did not create"),
  GL_OTHER_NETWORK("GL-07", POSSIBLE, "The GlusterFS pool uses another network"),
  GL_PEER_REJECTED("GL-08", POSSIBLE, "A GlusterFS peer is rejected"),
  GL_REPLACES_UNREACHABLE("GL-09", POSSIBLE, "Replacing an unreachable brick may lose writes"),

  HA_PACEMAKER_DOWN("HA-01", MANUAL, "Pacemaker does not run"),
  HA_CANNOT_FENCE("HA-02", POSSIBLE, "A node cannot be fenced through its fence device"),
  HA_MAINTENANCE_MODE("HA-03", MANUAL, "Resources are in maintenance mode"),
  HA_MIGRATION_THRESHOLD("HA-04", MANUAL, "A resource has reached its migration threshold"),
  HA_RECOVERED("HA-05", POSSIBLE, "A resource failed, and Pacemaker recovered it"),
  HA_NO_MEMBERSHIP("HA-06", MANUAL, "Nodes do not see each other in Corosync"),
  HA_FENCED_REPLICA("HA-07", MANUAL, "A replica may not take over yet"),
  HA_NODE_IDS_CHANGE("HA-08", POSSIBLE, "Corosync node IDs would change"),
  HA_WITNESS_DISCONNECTED("HA-09", POSSIBLE, "The witness is not connected"),
  HA_WITNESS_BLOCKS_NODE("HA-09", PREVENTED, "The witness blocks a node"),
  HA_RUNS_NOWHERE("HA-10", POSSIBLE, "A resource runs on no node"),
  HA_SOFTDOG("HA-11", POSSIBLE, "The watchdog is only software"),
  HA_LINK_DOWN("HA-12", POSSIBLE, "A Corosync link is down"),
  HA_CLIENT_NETWORK_LOST("HA-13", MANUAL, "A node has lost its client network"),
  HA_ASYNCHRONOUS("HA-14", POSSIBLE, "Automatic failover can lose acknowledged writes"),
  HA_ONE_LINK("HA-15", POSSIBLE, "Corosync has only one link"),
  HA_RESTART_UNDER_GFS2("HA-16", POSSIBLE, "Corosync cannot restart under a mounted GFS2"),
  HA_START_FAILED("HA-17", MANUAL, "The last start on a node failed"),
  HA_STANDBY("HA-18", MANUAL, "A node is in standby"),
  HA_WATCHDOG_DISABLED("HA-19", POSSIBLE, "Watchdog fencing is not enabled in Pacemaker"),
  HA_UNMANAGED("HA-20", MANUAL, "Pacemaker does not manage a resource"),
  HA_NEEDS_REBOOT("HA-21", PREVENTED, "Pacemaker cannot start a VM before its node is rebooted"),
  HA_OUTDATED_SETUP("HA-22", UNCERTAIN, "Automatic failover needs an update"),
  HA_CIB_UNSAVED("HA-23", POSSIBLE, "Pacemaker does not save its configuration"),
  HA_WITNESS_UNCONFIRMED("HA-24", MANUAL, "The connection to the witness is not confirmed yet"),
  HA_NO_FAILOVER("HA-25", MANUAL, "Pacemaker would not fail over"),
  HA_PINNED("HA-26", MANUAL, "A manual move or ban has left a constraint"),
  HA_FOREIGN_CLUSTER("HA-27", MANUAL, "The node is in another Corosync or Pacemaker cluster"),

  HA_OVERRULED_NODE("HA-28", POSSIBLE, "A failed node could start with its old data"),
  HA_FAILBACK_WITHHELD("HA-29", POSSIBLE, "A failback is withheld"),
  HA_OMITTED_NO_FAILOVER(
      "HA-30", POSSIBLE, "Pacemaker would not fail over a resource that the cluster file omits"),
  KVM_RUNS_TWICE("KVM-01", POSSIBLE, "Virtual machine runs on two nodes"),
  KVM_DISK_NOT_BLANK("KVM-02", POSSIBLE, "Disk of a virtual machine contains other data"),
  KVM_IMAGE_NOT_FOUND("KVM-03", POSSIBLE, "Image of a virtual machine not found"),
  KVM_NAME_TAKEN("KVM-04", UNCERTAIN, "Another virtual machine has the same name"),
  KVM_BOOTED_WITHOUT_XEN("KVM-05", PREVENTED, "Node was booted without Xen"),
  KVM_IMAGE_NEEDS_HVM(
      "KVM-06", UNCERTAIN, "Xen cannot boot this image without hardware virtualization"),
  KVM_WRITABLE_DIRECTORY(
      "KVM-07", POSSIBLE, "Users of the node can replace disks of virtual machines"),
  KVM_FIRMWARE_CHANGES("KVM-08", POSSIBLE, "Firmware of an existing virtual machine changes"),
  KVM_DISK_STILL_ATTACHED(
      "KVM-09", POSSIBLE, "Volume is still a disk of a running virtual machine"),
  KVM_BOOT_DISK_CHANGES(
      "KVM-10", POSSIBLE, "Further disk of a virtual machine is declared as its boot disk"),
  KVM_LAYOUT_CHANGES("KVM-11", POSSIBLE, "Storage layout of an existing virtual machine changes"),
  KVM_UUID_CHANGES("KVM-12", UNCERTAIN, "UUID of an existing virtual machine changes"),
  KVM_IMAGE_NOT_WRITTEN(
      "KVM-13", POSSIBLE, "Image for a disk of an existing virtual machine is not written"),

  LUKS_LOCKED("LUKS-01", PREVENTED, "Encrypted device is locked"),
  LUKS_STANDBY_WAITS("LUKS-02", PREVENTED, "A standby waits for its key"),
  LUKS_NOT_BLANK("LUKS-03", POSSIBLE, "Device to encrypt is not blank"),
  LUKS_UNREADABLE("LUKS-04", UNCERTAIN, "Encrypted device could not be read"),
  LUKS_STALE_MAPPING("LUKS-05", UNCERTAIN, "Encrypted device is open on a former disk"),
  LUKS_KEYS_DIFFER("LUKS-06", UNCERTAIN, "The nodes have different keys"),
  LUKS_NO_TPM("LUKS-07", POSSIBLE, "The node has no TPM"),
  LUKS_NEXT_BOOT("LUKS-08", POSSIBLE, "The node may not unlock at its next boot"),
  LUKS_KEY_FILE("LUKS-09", POSSIBLE, "The key is stored on the system disk"),

  LVM_NO_ANSWER("LVM-01", UNCERTAIN, "LVM does not answer"),
  LVM_DUPLICATE_PV("LVM-02", UNCERTAIN, "Duplicate physical volume"),
  LVM_PV_MISSING("LVM-03", POSSIBLE, "Physical volume missing"),
  LVM_WRONG_DEVICE("LVM-04", UNCERTAIN, "Logical volume is active on the wrong device"),
  LVM_WARNING("LVM-05", POSSIBLE, "LVM reports a warning"),
  LVM_DEVICES_FILE("LVM-06", UNCERTAIN, "LVM uses a devices file"),
  LVM_FOREIGN_FILTER("LVM-07", POSSIBLE, "LVM filter not written by Cairn"),
  LVM_INVALID_FILTER("LVM-08", UNCERTAIN, "Invalid LVM filter"),
  LVM_FILTER_HIDES_PV("LVM-09", UNCERTAIN, "Filter hides a physical volume"),
  LVM_FILTER_ACCEPTS_BACKING("LVM-10", POSSIBLE, "Filter accepts a backing device"),
  LVM_FILTER_HIDES_VG("LVM-11", POSSIBLE, "Filter would hide an unmanaged volume group"),
  LVM_FOREIGN_VG("LVM-12", POSSIBLE, "Volume group not created by Cairn"),
  LVM_OTHER_PVS("LVM-13", POSSIBLE, "Volume group on other devices than declared"),
  LVM_AUTOACTIVATION("LVM-14", POSSIBLE, "Autoactivation enabled on a replicated volume group"),
  LVM_DEVICE_IN_USE("LVM-15", POSSIBLE, "Device is in use"),
  LVM_DEVICE_NOT_BLANK("LVM-16", POSSIBLE, "Device is not blank"),
  LVM_VG_TOO_SMALL("LVM-17", POSSIBLE, "Logical volumes do not fit into the volume group"),
  LVM_FOREIGN_LV("LVM-18", POSSIBLE, "Logical volume not created by Cairn"),
  LVM_OTHER_TYPE("LVM-19", POSSIBLE, "Logical volume of another type than declared"),
  LVM_LV_LARGER("LVM-20", POSSIBLE, "Logical volume larger than declared"),
  LVM_LV_UNHEALTHY("LVM-21", POSSIBLE, "Logical volume is unhealthy"),
  LVM_POOL_FULL("LVM-22", UNCERTAIN, "Thin pool is full"),
  LVM_POOL_CANNOT_EXTEND("LVM-23", POSSIBLE, "Thin pool is nearly full and cannot autoextend"),
  LVM_POOL_NEARLY_FULL("LVM-24", POSSIBLE, "Thin pool is nearly full"),
  LVM_POOL_NOT_MONITORED("LVM-25", POSSIBLE, "Thin pool is not monitored"),
  LVM_NO_AUTOEXTEND("LVM-26", POSSIBLE, "Thin pool overcommitted without autoextend"),
  LVM_EXTENT_SIZE("LVM-28", POSSIBLE, "Volume group has an unsupported extent size"),
  LVM_DISK_NOT_FOUND("LVM-29", POSSIBLE, "Disk not found"),
  LVM_FOREIGN_CACHE("LVM-30", POSSIBLE, "Cache not created by Cairn"),
  LVM_THIN_EXCEEDS_POOL(
      "LVM-31", POSSIBLE, "Thin volume would exceed the maximum size of its pool"),
  LVM_CACHE_MISSING("LVM-32", POSSIBLE, "Cache device missing"),
  LVM_CACHE_FAILED("LVM-33", POSSIBLE, "Cache has failed"),
  LVM_ORIGIN_CANNOT_GROW("LVM-34", POSSIBLE, "Logical volume with snapshots cannot be extended"),
  LVM_POOL_FULL_SOON("LVM-37", POSSIBLE, "Thin pool will be full within a day"),
  LVM_CANNOT_RENAME("LVM-38", POSSIBLE, "Logical volume cannot be renamed now"),
  LVM_UNDECLARED("LVM-39", POSSIBLE, "Created by Cairn, but not in the cluster file"),
  LVM_BELOW_PERCENTAGE("LVM-41", POSSIBLE, "Logical volume smaller than its percentage"),
  LVM_OTHER_CHUNK_SIZE("LVM-42", POSSIBLE, "Thin pool has another chunk size than declared"),
  LVM_LV_ON_OTHER_PV("LVM-43", POSSIBLE, "Logical volume on another device than declared"),
  LVM_NO_RESERVE(
      "LVM-44", POSSIBLE, "Thin pool overcommitted without free space in the volume group"),
  LVM_THINS_EXCEED_POOL("LVM-46", POSSIBLE, "Thin volumes exceed the maximum size of their pool"),
  LVM_OTHER_POOL("LVM-47", POSSIBLE, "Thin volume in another pool than declared"),
  LVM_SNAPSHOT_INVALID("LVM-48", POSSIBLE, "Snapshot is invalid"),
  LVM_SNAPSHOT_CANNOT_GROW("LVM-49", POSSIBLE, "Snapshot cannot be extended"),
  LVM_MIXED_SECTOR_SIZES("LVM-50", POSSIBLE, "Mixed sector sizes in one volume group"),
  LVM_EXISTING_NOT_FOUND("LVM-51", POSSIBLE, "Existing volume group not found"),
  LVM_EXISTING_ON_DRBD("LVM-52", POSSIBLE, "Existing volume group is on DRBD"),
  LVM_EXISTING_LV_UNAVAILABLE(
      "LVM-53", POSSIBLE, "Existing logical volume not found, or not active"),
  LVM_NO_SPACE_FOR_INITRAMFS("LVM-54", POSSIBLE, "No space to rebuild the initramfs"),
  LVM_RESTORE_INTERRUPTED("LVM-55", POSSIBLE, "Restored volume still has its temporary name"),

  LXC_RUNS_TWICE("LXC-01", POSSIBLE, "Container running on two nodes"),
  LXC_ROOTFS_MISSING("LXC-02", POSSIBLE, "Container root file system missing"),
  LXC_IMAGE_NOT_FOUND("LXC-03", POSSIBLE, "Container image not found"),
  LXC_NAME_TAKEN("LXC-04", UNCERTAIN, "Container name already in use"),
  LXC_PRIVILEGE_CHANGED("LXC-05", POSSIBLE, "Privilege of an existing container changed"),
  LXC_UID_RANGE_TAKEN("LXC-06", POSSIBLE, "Container UID range belongs to another user"),
  LXC_UNDECLARED("LXC-07", POSSIBLE, "Created by Cairn, but not in the cluster file"),
  LXC_IMAGE_CHANGED("LXC-08", POSSIBLE, "Image of an existing container changed"),
  LXC_WRITABLE_DIRECTORY("LXC-09", POSSIBLE, "Users of the node can replace containers"),
  LXC_CONTENTS_UNREADABLE("LXC-10", POSSIBLE, "Packages and files of a container cannot be read"),
  LXC_FILE_UNKNOWN("LXC-11", POSSIBLE, "The text of a container's missing file is unknown"),
  LXC_FILE_HAS_NO_PLACE("LXC-12", POSSIBLE, "A file has no place in the container"),

  NET_INTERFACE_MISSING("NET-01", UNCERTAIN, "Interface missing"),
  NET_ADDRESS_IN_USE("NET-02", POSSIBLE, "Address in use elsewhere"),
  NET_UNSUPPORTED_MANAGER("NET-03", POSSIBLE, "Network managed by an unsupported tool"),
  NET_CONFIGURED_DIFFERENTLY("NET-04", POSSIBLE, "Interface configured differently"),
  NET_ADDRESS_NOT_PERSISTENT("NET-05", POSSIBLE, "Address not in any configuration file"),
  NET_UNCONFIRMED_CHANGE("NET-06", POSSIBLE, "Unconfirmed network change"),
  NET_OTHER_DEFAULT_ROUTE("NET-07", POSSIBLE, "Default route uses another interface"),
  NET_CANNOT_BRIDGE("NET-08", POSSIBLE, "Configuration that cannot be moved to a bridge or bond"),
  NET_UNREADABLE("NET-09", POSSIBLE, "Network state could not be read"),
  NET_SERVICE_FAILED("NET-10", POSSIBLE, "Network service failed"),
  NET_BRIDGE_FILTERED("NET-11", UNCERTAIN, "Firewall blocks container traffic"),
  NET_BOND_DEGRADED("NET-12", POSSIBLE, "Bond is degraded"),
  NET_CANNOT_LINK("NET-13", POSSIBLE, "Bond or VLAN cannot be configured"),
  NET_BOND_DIFFERS("NET-14", POSSIBLE, "Running bond differs from the cluster file"),
  NET_LEASED_ADDRESS("NET-15", POSSIBLE, "Address is a lease"),

  NODE_UNREACHABLE("NODE-01", POSSIBLE, "Node unreachable"),
  NODE_NOT_ROOT("NODE-02", POSSIBLE, "No root privileges"),
  NODE_UNSUPPORTED("NODE-03", POSSIBLE, "Unsupported system"),
  NODE_OTHER_HOST_NAME("NODE-04", UNCERTAIN, "Host name mismatch"),
  NODE_CLOCK_SKEW("NODE-05", POSSIBLE, "Clock skew between nodes"),
  NODE_MODULE_MISSING("NODE-06", UNCERTAIN, "Kernel module missing"),
  NODE_DRBD_MODULES_DIFFER("NODE-07", POSSIBLE, "Different DRBD modules"),
  NODE_DRBD_UTILS_DIFFER("NODE-07", POSSIBLE, "Different drbd-utils"),
  NODE_NOT_INSTALLABLE("NODE-08", POSSIBLE, "Package not installable"),
  NODE_FILE_SYSTEM_FULL("NODE-09", UNCERTAIN, "File system full"),
  NODE_READ_ONLY("NODE-10", UNCERTAIN, "System file system is read-only"),
  NODE_RESOLVES_ELSEWHERE("NODE-11", POSSIBLE, "Node name resolves to another address"),
  NODE_HOSTS_OVERWRITTEN("NODE-12", POSSIBLE, "Another program writes /etc/hosts"),
  NODE_CLOCK_UNSYNCHRONIZED("NODE-13", POSSIBLE, "Clock not yet synchronized"),
  NODE_HOST_KEY_CHANGED("NODE-14", POSSIBLE, "Host key changed"),
  NODE_HOST_KEY_UNKNOWN("NODE-14", POSSIBLE, "Unknown host key"),
  NODE_LOCKED("NODE-15", POSSIBLE, "Node locked by another Cairn process"),
  NODE_MODULE_DISABLED("NODE-16", UNCERTAIN, "Kernel module disabled"),
  NODE_SUDO_PASSWORD("NODE-17", POSSIBLE, "sudo asks for a password"),
  NODE_UNTESTED("NODE-18", POSSIBLE, "Untested system"),
  NODE_PROBE_UNANSWERED("NODE-19", UNCERTAIN, "Probe did not answer"),
  NODE_VERSIONS_DIFFER("NODE-20", POSSIBLE, "Different versions of a cluster package"),
  NODE_SLOW("NODE-21", POSSIBLE, "Node is slow"),
  NODE_DISK_FAILING("NODE-22", POSSIBLE, "A disk predicts its failure"),
  NODE_UPGRADE_UNFINISHED("NODE-23", PREVENTED, "A release upgrade is unfinished"),
  NODE_CANNOT_START("NODE-24", PREVENTED, "A standby cannot start a layer"),
  NODE_MAY_NOT_START("NODE-25", UNCERTAIN, "A standby may be unable to start a layer"),
  NODE_NO_ROOM_TO_TAKE_OVER("NODE-26", POSSIBLE, "A node has too little memory to take over"),
  NODE_MEMORY_EXCEEDED("NODE-27", POSSIBLE, "A node has too little memory for its guests"),
  NODE_GUEST_WOULD_NOT_RESTART(
      "NODE-28", POSSIBLE, "A running guest would have no memory to restart"),
  NODE_OMITTED_LAYERS("NODE-40", POSSIBLE, "Layers on the node are not in the cluster file"),
  NODE_OMISSION_REFUSED(
      "NODE-41", POSSIBLE, "The cluster file omits a layer that a plan would break"),
  NODE_NEWER_SCRIPTS("NODE-42", POSSIBLE, "A later version of Cairn has set up the nodes"),
  NODE_DOWNGRADE("NODE-43", POSSIBLE, "The plan would downgrade the node scripts"),
  NODE_OMITTED_LAYER_DOWN("NODE-44", POSSIBLE, "A layer that the cluster file omits has failed"),
  NODE_OMITTED_LAYERS_UNCHECKED(
      "NODE-45", POSSIBLE, "The layers that the cluster file omits were not checked"),
  NODE_NO_TIME_SERVER("NODE-46", POSSIBLE, "systemd-timesyncd has reached no time server"),
  NODE_PACKAGES_UNFINISHED("NODE-47", POSSIBLE, "A package installation is unfinished"),

  NOTIFY_NOT_WATCHING("NOTIFY-01", POSSIBLE, "The watcher for alerts is not running"),
  NOTIFY_UNDELIVERED("NOTIFY-02", POSSIBLE, "Alerts cannot be delivered"),
  NOTIFY_NO_URL("NOTIFY-03", POSSIBLE, "The webhook URL is not set"),
  NOTIFY_NO_SENDMAIL("NOTIFY-04", POSSIBLE, "No mail transfer agent for alerts"),

  PROTECT_OTHER_LAYERS("PROTECT-01", POSSIBLE, "'protect' names no suitable resource"),
  PROTECT_REFUSED("PROTECT-02", POSSIBLE, "File system cannot be protected"),
  PROTECT_NOT_YET("PROTECT-03", POSSIBLE, "Data is not yet protected"),
  PROTECT_UNFINISHED("PROTECT-04", UNCERTAIN, "Protection is not finished"),
  PROTECT_FSTAB("PROTECT-05", POSSIBLE, "A protected file system is in fstab"),
  PROTECT_OLD_JOB("PROTECT-06", POSSIBLE, "Scheduled job would run without the data"),
  PROTECT_IDLE_SERVICE("PROTECT-07", POSSIBLE, "Service uses the data, and has no layer"),
  PROTECT_LINK("PROTECT-08", POSSIBLE, "Link to the data is not copied"),
  PROTECT_MENTION("PROTECT-09", POSSIBLE, "Other configuration names the mount point"),
  PROTECT_OWN_ADDRESS("PROTECT-10", POSSIBLE, "Configuration has the first server's address"),

  RAID_UNREADABLE("RAID-01", POSSIBLE, "Arrays could not be read"),
  RAID_OTHER_MEMBERS("RAID-02", POSSIBLE, "An array of that name has other members"),
  RAID_OTHER_LAYOUT("RAID-03", POSSIBLE, "RAID level or member count differs from the declaration"),
  RAID_INACTIVE("RAID-04", POSSIBLE, "Array is not started"),
  RAID_DEGRADED("RAID-05", POSSIBLE, "Array is degraded"),
  RAID_DUPLICATE_NAME("RAID-06", POSSIBLE, "Members of different arrays with the same name"),
  RAID_MEMBER_NOT_FOUND("RAID-07", POSSIBLE, "Member not found"),
  RAID_MEMBER_NOT_BLANK("RAID-08", POSSIBLE, "Member is not blank"),
  RAID_MEMBER_UNREADABLE("RAID-09", POSSIBLE, "Member could not be read"),
  RAID_SIZES_DIFFER("RAID-10", POSSIBLE, "Members of different size"),
  RAID_MEMBER_TOO_SMALL("RAID-11", POSSIBLE, "New member is too small"),
  RAID_NO_MEMBER_READABLE("RAID-13", POSSIBLE, "None of the array's members can be read"),
  RAID_WRONG_DATA("RAID-14", UNCERTAIN, "Array returns wrong data"),
  RAID_UNDECLARED("RAID-15", POSSIBLE, "Created by Cairn, but not in the cluster file"),
  RAID_OTHER_ARRAY("RAID-16", POSSIBLE, "Member belongs to an array of another name"),
  RAID_UNMANAGED_DEGRADED("RAID-17", POSSIBLE, "Unmanaged array is degraded"),
  RAID_LARGER_SECTORS("RAID-18", POSSIBLE, "New member has larger sectors than its array"),
  RAID_SECTOR_SIZE_CHANGES(
      "RAID-19", POSSIBLE, "Sector size of the array increases at the next assembly"),
  RAID_EXISTING_NOT_FOUND("RAID-20", POSSIBLE, "Existing array not found, or not started"),
  RAID_EXISTING_DIFFERS("RAID-21", POSSIBLE, "Existing array has another level or other members"),
  RAID_EXISTING_UNLISTED("RAID-22", POSSIBLE, "Existing array is not listed in mdadm.conf"),

  REHEARSAL_UNSUPPORTED("REHEARSAL-01", POSSIBLE, "The layer cannot be rehearsed"),
  REHEARSAL_FAILED("REHEARSAL-02", UNCERTAIN, "A copy of the layer has failed on the standby"),
  REHEARSAL_INCONCLUSIVE("REHEARSAL-03", POSSIBLE, "The last rehearsal was inconclusive"),
  REHEARSAL_SNAPSHOT_LEFT("REHEARSAL-04", POSSIBLE, "The snapshot of a rehearsal is left over"),
  REHEARSAL_OVERDUE("REHEARSAL-05", UNCERTAIN, "The scheduled rehearsals have no verdict"),

  SERVICE_IDS_DIFFER(
      "SERVICE-01", UNCERTAIN, "UID or GID differs from that of the service's files"),
  SERVICE_NOT_LISTENING("SERVICE-02", POSSIBLE, "A service does not listen on its floating IP"),
  SERVICE_FILE_UNKNOWN(
      "SERVICE-03", UNCERTAIN, "The text of a missing configuration file is unknown"),
  SERVICE_FILE_HAS_NO_PLACE(
      "SERVICE-04", UNCERTAIN, "A configuration file has no place on the node"),
  SERVICE_PACKAGES_DIFFER("SERVICE-05", POSSIBLE, "A service's packages differ between nodes"),
  SERVICE_CONFIGURATION_DIFFERS(
      "SERVICE-06", UNCERTAIN, "A service's configuration differs between nodes"),
  SERVICE_OTHER_DATABASE(
      "SERVICE-07", PREVENTED, "A standby would start another PostgreSQL cluster"),
  SERVICE_CERTIFICATE_EXPIRED(
      "SERVICE-08", UNCERTAIN, "A standby would serve an expired certificate"),
  SERVICE_OLDER_VERSION(
      "SERVICE-09", PREVENTED, "A standby has an older major version of the service"),
  SERVICE_NO_CRASH_RECOVERY(
      "SERVICE-10", UNCERTAIN, "A standby's newer MariaDB cannot recover from a crash"),
  SERVICE_PORT_IN_USE("SERVICE-11", PREVENTED, "A service's port is in use on a standby"),
  SERVICE_LOCALE_MISSING(
      "SERVICE-12", UNCERTAIN, "A PostgreSQL node lacks a locale of another node"),
  SERVICE_DATA_OUTSIDE(
      "SERVICE-20", UNCERTAIN, "A service's data is outside the replicated storage"),
  SERVICE_OTHER_DATA("SERVICE-21", PREVENTED, "A standby would serve other data"),
  SERVICE_LOG_OUTSIDE(
      "SERVICE-22", UNCERTAIN, "A binary or relay log is outside the replicated storage"),
  SERVICE_WRITES_OUTSIDE(
      "SERVICE-23", POSSIBLE, "A service writes to files that are not replicated"),
  SERVICE_DATA_UNKNOWN("SERVICE-24", POSSIBLE, "The location of a service's data is unknown"),
  SERVICE_DEFAULT_DIRECTORY("SERVICE-25", POSSIBLE, "No mount covers a package's data directory"),

  SNAP_FAILED("SNAP-01", POSSIBLE, "Scheduled snapshot failed"),
  SNAP_OVERDUE("SNAP-02", POSSIBLE, "No snapshot for three periods"),
  SNAP_SEVERAL_RESOURCES(
      "SNAP-03", POSSIBLE, "Snapshots of a service are from different points in time"),

  STATE_STOPPED("STATE-01", POSSIBLE, "Layer is stopped"),
  STATE_PAUSED("STATE-02", MANUAL, "Layer is paused"),
  STATE_PAUSED_LONG("STATE-03", MANUAL, "Layer has been paused for over a day"),
  STATE_DIFFERS("STATE-04", PREVENTED, "Layer is stopped or paused on only some of its nodes"),
  STATE_INTERRUPTS_PAUSED("STATE-05", POSSIBLE, "Change would interrupt a paused layer"),

  TIMER_FAILED("TIMER-01", POSSIBLE, "The last run of a job failed"),

  UPS_FOREIGN("UPS-01", POSSIBLE, "NUT has a configuration that Cairn did not write"),
  UPS_UNWATCHED("UPS-02", POSSIBLE, "The node does not watch its UPS"),
  UPS_BATTERY("UPS-03", POSSIBLE, "The UPS is on battery, or needs a new one"),

  WG_DOWN("WG-01", POSSIBLE, "Tunnel is down, or not as declared"),
  WG_PEER_SILENT("WG-02", POSSIBLE, "A node does not answer through the tunnel"),
  WG_INTERFACE_TAKEN("WG-03", POSSIBLE, "The tunnel's name belongs to another interface"),
  WG_ADDRESS_CHANGED("WG-04", POSSIBLE, "The address in a tunnel cannot be changed"),
  WG_UNREADABLE("WG-05", POSSIBLE, "Tunnel state could not be read");

  private final String id;
  private final Takeover takeover;
  private final String title;

  Code(String id, Takeover takeover, String title) {
    this.id = id;
    this.takeover = takeover;
    this.title = title;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String title() {
    return title;
  }

  public Takeover takeover() {
    return takeover;
  }
}

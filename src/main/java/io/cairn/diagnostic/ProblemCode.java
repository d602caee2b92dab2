package io.cairn.diagnostic;

import static io.cairn.diagnostic.ProblemCode.Level.FORM;
import static io.cairn.diagnostic.ProblemCode.Level.MEANING;
import static io.cairn.diagnostic.ProblemCode.Level.NOTE;
import static io.cairn.diagnostic.ProblemCode.Level.WARNING;
import static io.cairn.diagnostic.ProblemCode.Level.YAML;

import io.cairn.diagnostic.Finding.Severity;

/** The catalogue of cluster file problems; the ids are stable. */
public enum ProblemCode implements MessageCode {
  TOO_LARGE("FILE-01", YAML, "The file is too large"),
  INVALID_YAML("FILE-02", YAML, "Invalid YAML"),
  TAB("FILE-03", YAML, "Tab in the indentation"),
  SEVERAL_DOCUMENTS("FILE-04", YAML, "More than one document"),
  EMPTY("FILE-05", YAML, "The file is empty"),
  TOO_DEEP("FILE-06", YAML, "Nested too deeply"),
  DUPLICATE("FILE-07", YAML, "Duplicate key"),
  COMPLEX_KEY("FILE-08", YAML, "Key is not a plain name"),
  TAG("FILE-09", YAML, "Unsupported YAML tag"),
  ENCODING("FILE-38", YAML, "File is not UTF-8 text"),
  LOOKALIKE("FILE-29", YAML, "Invisible or lookalike character"),

  WRONG_SHAPE("FILE-10", FORM, "Wrong type of value"),
  UNKNOWN_KEY("FILE-11", FORM, "Unknown key"),
  MISSING_KEY("FILE-12", FORM, "Missing key"),
  BAD_NAME("FILE-13", FORM, "Invalid name"),
  BAD_VALUE("FILE-14", FORM, "Invalid value"),
  UNQUOTED("FILE-15", FORM, "YAML does not read this as a string"),
  NOT_YET("FILE-16", FORM, "Not supported yet by this version"),
  UNKNOWN_TYPE("FILE-17", FORM, "Unknown layer type"),
  UNKNOWN_WORD("FILE-18", FORM, "Unknown value"),
  REPEATED("FILE-19", FORM, "Duplicate list entry"),
  MANAGED_SETTING("FILE-108", FORM, "DRBD setting is managed by Cairn"),

  UNRESOLVED("FILE-20", MEANING, "Undefined name"),
  CYCLE("FILE-21", MEANING, "Circular layer dependency"),
  WRONG_BACKING("FILE-22", MEANING, "Incompatible layer below"),
  DISK_TWICE("FILE-23", MEANING, "Two layers on one disk"),
  LAYER_TWICE("FILE-24", MEANING, "Two layers over one device"),
  WRONG_NODES("FILE-25", MEANING, "The nodes do not match those of the layer below"),
  RESERVED_NAME("FILE-26", MEANING, "Reserved or unusable name"),
  IMPOSSIBLE("FILE-27", MEANING, "Impossible value"),
  NAME_IN_USE("FILE-28", MEANING, "Previous name is still in use"),

  PEER_COUNT("FILE-30", MEANING, "DRBD needs two or three nodes"),
  METADATA_DEVICE("FILE-270", MEANING, "Unsuitable device for DRBD's metadata"),
  METADATA_FEATURE("FILE-271", MEANING, "This feature needs internal DRBD metadata"),
  NEEDS_PEER("FILE-272", MEANING, "This does not go with 'peer: later'"),
  NO_PEER_ADDRESS("FILE-31", MEANING, "DRBD peer without an address"),
  NO_WAY_FOR_THIRD("FILE-39", MEANING, "Three-node resource without a floating IP"),
  PEERS_APART("FILE-32", MEANING, "DRBD peers in different networks"),
  NOT_A_PEER("FILE-33", MEANING, "Not a node of this layer"),
  NO_THIRD_REPLICA("FILE-34", MEANING, "Floating IP for a DRBD resource without a third node"),
  NO_SNAPSHOT_BELOW("FILE-35", MEANING, "Resync snapshot needs a logical volume"),
  MUST_WAIT("FILE-36", MEANING, "pull-ahead needs protocol A"),
  NO_SOURCE("FILE-37", MEANING, "Third node as initial sync source"),

  OUTSIDE_NETWORK("FILE-40", MEANING, "Address outside its network"),
  NO_NETWORK("FILE-41", MEANING, "Address in no declared network"),
  ADDRESS_TWICE("FILE-42", MEANING, "Duplicate address"),
  UNUSABLE_ADDRESS("FILE-43", MEANING, "Unusable host address"),
  HOST_BITS("FILE-44", MEANING, "Host address instead of a network address"),
  OVERLAP("FILE-45", MEANING, "Networks overlap"),
  NO_BRIDGE("FILE-46", MEANING, "Network for containers or VMs has no bridge"),
  BRIDGE_NAME("FILE-47", MEANING, "Bridge name is already in use"),
  OTHER_PREFIX("FILE-48", MEANING, "Prefix length differs from the network's"),
  ADDRESS_ALONE("FILE-49", MEANING, "Address without a network"),
  NICS_OF_OTHERS("FILE-110", MEANING, "Interfaces do not match the network's nodes"),
  NOT_IN_NETWORK("FILE-111", MEANING, "Node needs a network that it does not have"),
  // FILE-112 is retired, and must not be reused
  MTU_OF_SHARED_NIC("FILE-113", MEANING, "MTU on a NIC that two networks share"),
  TUNNEL_ADDRESS("FILE-250", MEANING, "Node needs one address in the tunnel"),
  TUNNEL_ENDPOINT("FILE-251", MEANING, "Node needs an address outside the tunnel"),
  TUNNEL_UNSUPPORTED("FILE-252", MEANING, "Not supported with a WireGuard network"),
  TUNNEL_BYPASSED("FILE-253", MEANING, "Replication to the third node would bypass the tunnel"),
  TUNNEL_SHARES("FILE-254", MEANING, "Tunnel shares its interface or port"),
  BOND_MEMBER_IN_USE("FILE-130", MEANING, "Bond member has another use"),
  BOND_TWICE("FILE-131", MEANING, "Bond is declared twice"),
  LINK_NAME("FILE-132", MEANING, "Interface name does not suit a bond or VLAN"),
  VLAN_MTU("FILE-133", MEANING, "MTU conflicts with that of a VLAN on the same NIC"),

  EXPORT_BACKING("FILE-150", MEANING, "An export needs replicated storage and one floating IP"),
  EXPORT_SERVER("FILE-151", MEANING, "Exports cannot share the node's server"),
  EXPORT_TWICE("FILE-152", MEANING, "Two exports with the same identity"),
  EXPORT_CLIENT("FILE-153", MEANING, "Client is neither a host nor a network"),
  EXPORT_OPTIONS("FILE-182", MEANING, "Export options contradict each other"),
  BOOLEAN_AS_TEXT("FILE-179", MEANING, "This key does not take yes or no"),

  ADDRESS_NODES("FILE-260", MEANING, "A floating IP needs one entry for each of its nodes"),
  ADDRESS_BY_SITE("FILE-261", MEANING, "This floating IP cannot have an address for each site"),
  ROUTE_REFUSED("FILE-262", MEANING, "This floating IP cannot have a 'route'"),
  ROUTE_MISSING("FILE-263", MEANING, "A route command is missing"),
  ROUTE_NETWORK("FILE-264", MEANING, "Only a single routed address needs no network"),
  LAG_OF_PAIR("FILE-265", MEANING, "Only a third replica has a limit for its lag"),
  LUKS_KEY_SERVER("FILE-240", MEANING, "'unlock: tang' needs a separate key server"),
  LUKS_PLACE("FILE-241", MEANING, "Encryption is not supported in this place"),
  LUKS_BACKUP("FILE-242", NOTE, "The system disk gives access to the backups of encrypted data"),
  TIMER_JOB("FILE-230", MEANING, "A timer needs either 'run' with 'every', or 'unit'"),
  TIMER_STORAGE("FILE-231", MEANING, "A timer needs a file system that one node mounts"),
  TIMER_ADOPTED("FILE-232", MEANING, "A timer cannot be part of a hand-over"),
  GROUP_NODES("FILE-170", MEANING, "A service's DRBD resources have different nodes"),
  GROUP_PREFER("FILE-171", MEANING, "A service's DRBD resources prefer different nodes"),
  GROUP_MEMBER_KIND("FILE-172", MEANING, "DRBD resource cannot move together with another"),
  GROUP_ASYNCHRONOUS(
      "FILE-173", MEANING, "A service's DRBD resources must replicate synchronously"),
  GROUP_ADOPTED("FILE-174", MEANING, "A service over several DRBD resources cannot be adopted"),

  MOUNT_TWICE("FILE-50", MEANING, "Duplicate mount point"),
  MOUNT_NESTED("FILE-51", MEANING, "Nested mount points"),
  SYSTEM_PATH("FILE-52", MEANING, "Mount point is a system directory"),
  MANAGED_OPTION("FILE-53", MEANING, "Mount option is managed by Cairn"),
  RUNS_TWICE("FILE-54", MEANING, "Container or VM would run on several nodes"),
  UNIT_TWICE("FILE-55", MEANING, "Two services with the same unit"),
  YIELDS_TO_NOTHING("FILE-56", MEANING, "Invalid 'yields' target"),

  SIZE_RANGE("FILE-60", MEANING, "Size out of range"),
  NO_SPACE("FILE-61", MEANING, "No free space for a partition"),
  GROUP_FULL("FILE-62", MEANING, "Volumes exceed the volume group's size"),
  PERCENT_SUM("FILE-63", MEANING, "Percentages exceed 100"),
  METADATA_RANGE("FILE-64", MEANING, "Invalid metadata size"),

  FEW_MEMBERS("FILE-80", MEANING, "Too few members for this RAID level"),
  ONE_DISK("FILE-81", MEANING, "Two members of an array on one disk"),
  NOT_IN_GROUP("FILE-82", MEANING, "Not a physical volume of this group"),
  CACHE_BELOW("FILE-83", MEANING, "Cache on the same device as its volume"),
  CACHE_ALONE("FILE-84", MEANING, "Writeback cache without redundancy"),
  CACHE_MODE("FILE-85", MEANING, "Setting not supported by this cache type"),
  MIXED_REPLICA("FILE-86", MEANING, "DRBD mixed with other devices"),

  NO_OUTSIDE("FILE-87", MEANING, "Public IP cannot be provided"),
  ONE_COMPUTER("FILE-69", MEANING, "Replicas on the same host"),
  WRONG_BMC("FILE-89", MEANING, "Fence device cannot belong to this node"),
  NO_FENCE("FILE-91", MEANING, "Automatic failover without fencing"),
  NO_CLUSTER("FILE-92", MEANING, "Automatic failover needs a two-node DRBD resource"),

  NOT_FOR_TWO("FILE-93", MEANING, "File system does not match the number of primaries"),
  TWO_WITHOUT_FENCE("FILE-94", MEANING, "Dual-primary without fencing"),

  DEFEATS_PULL_AHEAD("FILE-109", MEANING, "DRBD setting defeats pull-ahead"),

  COMPOSE_UNREADABLE("FILE-210", WARNING, "File of a Compose application cannot be read"),
  COMPOSE_INVALID("FILE-211", MEANING, "Invalid Compose file"),
  COMPOSE_UNSUPPORTED("FILE-212", MEANING, "Unsupported Compose feature"),
  COMPOSE_PATH_OUTSIDE("FILE-213", MEANING, "Path leaves the Compose file's directory"),
  COMPOSE_TOO_LARGE("FILE-214", MEANING, "Compose project is too large"),
  COMPOSE_UNSET("FILE-215", WARNING, "Compose variable is not set"),
  COMPOSE_WRITES_OUTSIDE("FILE-216", WARNING, "Application writes outside its file system"),
  COMPOSE_READS_OUTSIDE("FILE-217", NOTE, "Application reads outside its file system"),
  COMPOSE_RANDOM_PORT("FILE-218", NOTE, "Port is not forwarded"),
  COMPOSE_BACKING("FILE-219", MEANING, "Wrong layers below a Compose application"),
  COMPOSE_UNKNOWN_JOB("FILE-220", MEANING, "Job is not a service of the Compose file"),
  COMPOSE_PORT_TWICE("FILE-221", MEANING, "Two applications use the same port and address"),
  COMPOSE_MISSING_SOURCE("FILE-223", WARNING, "The file of a read-only mount is missing"),
  COMPOSE_SSH_PORT("FILE-224", WARNING, "Application publishes the nodes' SSH port"),
  COMPOSE_OWN_CONTAINERS("FILE-225", NOTE, "Application can create containers of its own"),
  COMPOSE_NO_PORT("FILE-226", NOTE, "Application has a floating IP, but publishes no port"),
  COMPOSE_READY_PORT("FILE-222", MEANING, "The port in 'ready' is not published"),
  FROM_UNREADABLE("FILE-140", WARNING, "File named by 'from' cannot be read"),
  FROM_NOT_TEXT("FILE-141", MEANING, "File named by 'from' is not usable text"),
  CONTENT_TWICE("FILE-142", MEANING, "File with two sources"),
  SECRET_IN_FILE("FILE-143", MEANING, "Secret in the cluster file"),
  FILE_PLACE("FILE-144", MEANING, "Path cannot hold a service's file"),
  SERVICE_PLACEMENT("FILE-145", MEANING, "Service cannot be placed like that"),
  CONTAINER_FILE_PLACE("FILE-160", MEANING, "Path cannot hold a container's file"),
  CONTAINER_FILE_SYSTEM("FILE-161", MEANING, "Container needs a declared file system"),
  STORAGE_NODES("FILE-190", MEANING, "'storage' needs exactly two nodes"),
  SHORT_FORM_KEYS("FILE-191", MEANING, "Keys do not fit 'storage' or 'address'"),
  SHORT_FORM_NAME("FILE-192", MEANING, "A layer of 'storage' or 'address' cannot get its name"),

  STORAGE_NETWORK("FILE-154", MEANING, "GlusterFS servers do not share the storage network"),
  BRICK_COUNT("FILE-98", MEANING, "Node count does not match the replica count"),

  NOT_MADE("FILE-99", MEANING, "Instance settings without a provider"),

  WRONG_WITNESS("FILE-100", MEANING, "Witness cannot act as quorum tiebreaker"),
  UNSAFE_WATCHDOG("FILE-101", MEANING, "Unsafe watchdog fencing"),

  BACKUP_IN_DATA("FILE-103", MEANING, "Backup repository inside the backed-up data"),
  SCHEDULE_TWICE("FILE-95", MEANING, "Two snapshot schedules with the same period"),
  NO_SCHEDULE("FILE-96", MEANING, "Layer cannot have scheduled snapshots"),
  SCHEDULES_MANY("FILE-97", MEANING, "Too many snapshots for one volume group"),
  EXISTING_OVER_LAYER("FILE-116", MEANING, "Existing object over DRBD, a volume or a new layer"),
  EXISTING_WITHOUT_DEVICES(
      "FILE-117", MEANING, "Placement in a volume group without declared devices"),
  GROUP_WITHOUT_DEVICES("FILE-118", MEANING, "New volume group without physical volumes"),
  EXISTING_KEY_CONFLICT("FILE-120", MEANING, "Key does not go with the value of 'existing'"),
  MACHINE_ON_EXISTING("FILE-121", MEANING, "Virtual machine directly on an existing device"),
  VM_DISKS("FILE-165", MEANING, "Unsupported list of disks for a virtual machine"),
  VM_DISKS_APART("FILE-166", MEANING, "Disks of a virtual machine do not fail over together"),
  VM_KEY_NEEDS_ANOTHER("FILE-288", MEANING, "Key of a virtual machine needs another key"),
  VM_IDENTITY_TWICE("FILE-289", MEANING, "MAC address or UUID is declared twice"),
  VM_VOLUME_ROLE("FILE-290", MEANING, "Volume cannot have this role in its virtual machine"),
  EXISTING_KEY_MISSING("FILE-122", MEANING, "Key is required with this value of 'existing'"),

  CASE_ONLY("FILE-70", WARNING, "Names that differ only in case"),
  KERNEL_NAME("FILE-71", WARNING, "Disk name is not persistent"),
  NO_PREFER("FILE-72", WARNING, "No preferred node"),
  UNUSED_NETWORK("FILE-73", WARNING, "Unused network"),
  SAME_INTERFACE("FILE-74", WARNING, "Two networks on one interface"),
  LAB_DISK("FILE-75", WARNING, "Lab disk does not match the layers"),
  OVERCOMMITTED("FILE-76", WARNING, "Thin pool is overprovisioned"),
  BESIDE_CACHE("FILE-77", WARNING, "Volume may be allocated on a cache device"),
  ENCODED_COMMENT("FILE-78", WARNING, "Comment is not UTF-8"),
  BACKUP_BESIDE_DATA("FILE-104", WARNING, "Backup repository inside the cluster"),
  VM_DISKS_BACKUP("FILE-167", WARNING, "Disks of a virtual machine are backed up separately"),
  UEFI_INSTALLER("FILE-168", WARNING, "Nothing checks that a UEFI guest boots from its disk"),
  NOT_IN_CLOUD("FILE-175", WARNING, "The provider does not create this network"),
  KERNEL_NIC_NAME("FILE-176", WARNING, "The kernel may give this name to another NIC"),
  NO_EFFECT_IN_CLOUD("FILE-177", WARNING, "The provider cannot carry out this key"),
  SSH_OF_INSTANCE("FILE-178", WARNING, "Node with 'ssh' gets a new instance"),
  PATH_AS_COMMAND("FILE-180", WARNING, "The check is a command, but looks like the path of a URL"),
  TOKEN_IN_URL("FILE-181", WARNING, "The webhook URL seems to contain a token"),
  BASH_SYNTAX("FILE-280", WARNING, "Bash syntax in a command that sh runs"),
  COMMAND_ALWAYS_SUCCEEDS("FILE-281", WARNING, "The command's result is lost"),
  UNSET_VARIABLE("FILE-282", WARNING, "Cairn does not set this variable"),
  CRONTAB_PERCENT("FILE-283", WARNING, "A percent sign is escaped as in a crontab"),
  PLAIN_DOCKER("FILE-284", WARNING, "Plain docker does not see a Compose application"),
  RANGE_AS_DATE("FILE-285", WARNING, "The schedule has a date that looks like a range"),
  UPS_THRESHOLD("FILE-286", WARNING, "A battery threshold needs 'ignorelb'"),
  DOUBTFUL_VALUE("FILE-287", NOTE, "The value may not have the intended effect"),
  NOT_ROOT("FILE-79", NOTE, "SSH user is not root"),
  BMC_ON_LINK("FILE-88", NOTE, "Fencing depends on the nodes' only network"),
  ONE_FENCE_DEVICE(
      "FILE-102", NOTE, "Manual failover is needed if a node fails together with its BMC"),
  UNVERIFIED_DEVICE("FILE-105", NOTE, "Fence device certificate is not verified"),
  UNPINNED_SERVER("FILE-106", NOTE, "The backup server's host key is not pinned"),
  LIVE_BACKUP("FILE-107", NOTE, "Shared file system is backed up without a snapshot"),
  NO_BACKUP("FILE-90", NOTE, "No backup is configured");

  /** The stage of validation that detects a problem. */
  public enum Level {
    /** YAML syntax: the schema is never consulted. */
    YAML,
    /** A single key or value: the JSON Schema refuses it as well. */
    FORM,
    /** A combination of values: only Cairn detects it. */
    MEANING,
    /** Likewise, but the file is still usable. */
    WARNING,
    /** Nothing is wrong. */
    NOTE
  }

  private final String id;
  private final Level level;
  private final String title;

  ProblemCode(String id, Level level, String title) {
    this.id = id;
    this.level = level;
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

  public Severity severity() {
    return switch (level) {
      case YAML, FORM, MEANING -> Severity.ERROR;
      case WARNING -> Severity.WARNING;
      case NOTE -> Severity.NOTE;
    };
  }

  public Level level() {
    return level;
  }
}

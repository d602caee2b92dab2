package io.cairn.contract.step;

import io.cairn.contract.Activatable;
import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.graph.Layer;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The needs in a plan of {@code apply} that no step provides, and that do not hold either. Only
 * tests look for them: a mistake in these rules must not keep a user from repairing a cluster.
 *
 * <p>A layer is judged by its state in {@code status}, which is derived apart from the plan. An
 * aspect of a node holds if its planner has found no difference.
 */
public record UnmetNeeds(List<Step> steps, Context context) {
  /** The verdict on a need that means "after that step, if the plan has one". */
  private static final boolean ONLY_ORDERS = true;

  /** The verdict on a need whose provider is always planned with it. */
  private static final boolean NEVER_HOLDS = false;

  /** Each as in {@code data/mount@n1 needs r0 active on n1}. */
  public List<String> all() {
    Set<Condition> provided =
        steps.stream().flatMap(step -> step.provides().stream()).collect(Collectors.toSet());
    return steps.stream()
        .flatMap(
            step ->
                step.needs().stream()
                    .filter(need -> !provided.contains(need) && !holds(need, step))
                    .map(need -> step.id() + " needs " + need))
        .sorted()
        .toList();
  }

  private boolean holds(Condition need, Step step) {
    List<Object> subjects = need.subjects();
    return switch (need.kind()) {
      // it runs last, after whichever layers start
      case LayerCondition kind
          when kind == LayerCondition.ACTIVE && step.id().contains("/await-sync@") ->
          ONLY_ORDERS;
      case LayerCondition kind ->
          holds(kind, (LayerName) subjects.getFirst(), (NodeName) subjects.getLast());
      case NodeCondition kind -> holds(kind, (NodeName) subjects.getFirst());
      default -> ONLY_ORDERS;
    };
  }

  private boolean holds(LayerCondition kind, LayerName layer, NodeName node) {
    List<LayerState> seen = states(layer, node);
    return switch (kind) {
      case READY, CONFIGURED, METADATA, SHARED_SECRET, UNPACKED, INSTALLED, CREATED, WRITTEN ->
          seen.stream().allMatch(UnmetNeeds::exists);
      case UP -> seen.stream().allMatch(state -> exists(state) && !state.role().equals("down"));
      case ACTIVE -> seen.stream().allMatch(this::isActive);
      case STOPPED -> seen.stream().allMatch(this::isStopped);
      case SOURCE_PROVED, SOURCE_READ, START_ALONE_REVOKED -> NEVER_HOLDS;
      case GROWN,
          SHRUNK,
          PREPARED_FOR_GROWTH,
          CAN_RELEASE_BACKING,
          HELD,
          BACKING_RELEASED,
          READY_FOR_INSERTION,
          GONE,
          WIPED,
          METADATA_WIPED,
          RELEASED,
          PREFERRED,
          BACKING_SIZE_KNOWN,
          DOWN,
          METADATA_OFFSET_NOTED,
          UP_TO_DATE,
          DISCONNECTED,
          CLAIMED,
          JOINED,
          BRICK_DIRECTORY,
          FREED_OF_CACHES,
          OLD_CACHE_DETACHED,
          LOST_CACHE_DETACHED,
          LOST_DEVICE_REMOVED,
          REMOVED,
          PREPARED,
          REPAIRED,
          EVENED,
          BOOTED,
          REBUILT,
          MIRROR_EXTENDED,
          UNMADE,
          RESHAPED,
          FILES_VERIFIED,
          SECRETS_UPLOADED,
          SECRETS_RECORDED,
          LOCALES_GENERATED,
          SNAPSHOT_SCHEDULE_ENDED ->
          ONLY_ORDERS;
    };
  }

  private boolean holds(NodeCondition kind, NodeName node) {
    return switch (kind) {
      case PACKAGES -> plansNo("packages/install", node);
      case KERNEL -> plansNo("kernel/install", node);
      case NETWORK -> plansNo("network/(change|confirm)", node);
      case HOSTS -> plansNo("hosts/.*", node);
      case TIME -> plansNo("time/(configure|restart|start)", node);
      case ACCOUNTS -> plansNo("accounts/.*", node);
      case DRBD -> plansNo("drbd/setup", node);
      case DRBD_COMMON_REPLACED -> plansNo("drbd/common", node);
      case MANUAL_FAILOVER -> plansNo("drbd/hand-back", node);
      case LVM -> plansNo("lvm/configure", node);
      case CONTAINER_IDS -> plansNo("container-ids/.*", node);
      case BACKUP_PASSWORD -> plansNo("backup/(carry-)?password", node);
      case BACKUPS_PREPARED -> plansNo("backup/prepare", node);
      case GLUSTER_KEY -> plansNo("gluster/(carry-)?key", node);
      case COROSYNC_KEY -> plansNo("pacemaker/(carry-)?key", node);
      case FENCE_PASSWORDS -> plansNo("pacemaker/carry-password-.*", node);
      case PACEMAKER_UP -> plansNo("pacemaker/prepare", node);
      case UNCONFIRMED_NETWORK -> plansNo("network/change", node);
      case TUNNEL_KEY -> plansNo("wireguard/key-.*", node);
      case TUNNEL_PEER_KEYS -> plansNo("wireguard/carry-.*", node);
      case TUNNELS_STARTED, TUNNELS -> plansNo("wireguard/(change|start)-.*", node);
      case UNCONFIRMED_FIREWALL -> plansNo("firewall/change", node);
      case CERTIFICATE_REQUESTED, CERTIFICATE_ISSUED -> NEVER_HOLDS;
      case NEW_CONNECTION -> true; // the runner establishes it
      case FENCE_PEER_HANDLER,
          PACEMAKER,
          TOOLS,
          OBSOLETE_EXPORT_SERVERS_GONE,
          GLUSTERD_UP,
          FINAL_LVM_FILTER,
          CLOCK,
          BMCS,
          WITNESS_CERTIFICATE,
          COROSYNC_QNETD_UP,
          PACEMAKER_STOPPED,
          COROSYNC_STOPPED,
          UPS ->
          ONLY_ORDERS;
    };
  }

  private boolean plansNo(String idPattern, NodeName node) {
    return steps.stream().noneMatch(step -> step.id().matches(idPattern + "@" + node));
  }

  private static boolean exists(LayerState state) {
    return !state.activity().equals(Activity.ABSENT);
  }

  /** A layer that cannot be started, such as a partition, is active once it is created. */
  private boolean isActive(LayerState state) {
    Layer layer = context.cluster().layer(state.layer());
    if (context.engines().of(layer) instanceof Activatable) {
      return state.isInUse() || !context.mayStart(layer, state.node());
    }
    Condition ready = Condition.ready(state.layer(), state.node());
    return exists(state) || steps.stream().anyMatch(step -> step.provides().contains(ready));
  }

  /** A volume group is shown as in use even if none of its volumes is active. */
  private boolean isStopped(LayerState state) {
    Layer layer = context.cluster().layer(state.layer());
    return layer instanceof VolumeGroup
        ? context.above(layer, state.node()).stream()
            .flatMap(volume -> states(volume.name(), state.node()).stream())
            .noneMatch(LayerState::isInUse)
        : !state.isInUse();
  }

  /** Empty if the state is unknown, or the layer is not declared on that node. */
  private List<LayerState> states(LayerName name, NodeName node) {
    return context.cluster().layers().values().stream()
        .filter(layer -> layer.name().equals(name))
        .flatMap(layer -> context.engines().of(layer).states(context).stream())
        .filter(state -> state.layer().equals(name) && state.node().equals(node))
        .filter(state -> state.health() != Health.UNKNOWN)
        .toList();
  }
}

package io.cairn.failover;

import io.cairn.contract.DiskState;
import java.util.List;
import java.util.Optional;

/** One state of the search: two nodes, and what is between them. An event changes a copy. */
final class ModelWorld implements Cloneable {
  static final int NOBODY = 2;

  final Model model;
  List<ModelNode> nodes;
  boolean isReplicationCut;
  boolean isSplit;
  boolean isWitnessOn = true;

  /** DRBD's connection works. Each side notices its end separately. */
  boolean hasSession;

  /** Corosync's ring works. Its end is noticed later too. */
  boolean hasRing;

  /** The index of the node that has the witness's vote while there is no common membership. */
  int vote = NOBODY;

  /**
   * An overruled node has become primary, or is about to. The search does not go on from here: see
   * docs/guarantees.md.
   */
  boolean isInKnownGap;

  /** The first broken invariant. */
  Optional<String> violation = Optional.empty();

  ModelWorld(Model model, List<ModelNode> nodes) {
    this.model = model;
    this.nodes = nodes;
  }

  ModelNode peer(ModelNode node) {
    return nodes.get(1 - node.index);
  }

  DrbdKernel drbd(ModelNode node) {
    return new DrbdKernel(this, node);
  }

  ClusterStack stack(ModelNode node) {
    return new ClusterStack(this, node);
  }

  ModelLayer layer(ModelNode node) {
    return new ModelLayer(this, node);
  }

  ModelWitness witness() {
    return new ModelWitness(this);
  }

  NodeTools tools(ModelNode node) {
    return new NodeTools(this, node);
  }

  void violate(String what) {
    if (violation.isEmpty()) {
      violation = Optional.of(what);
    }
  }

  void powerDown(ModelNode node, ModelNode.Power then) {
    drbd(node).vanish();
    stack(node).exit(ModelNode.Daemons.STOPPED);
    node.replica.log = node.replica.log.afterBoot();
    node.files = node.files.afterBoot();
    node.runsStack = false;
    node.power = then;
  }

  void boot(ModelNode node) {
    node.power = ModelNode.Power.ON;
    startDrbd(node);
    if (model.design.isAutomatic()) {
      stack(node).start();
    } else {
      node.runsBootUnit = node.files.has(NodeFiles.MARK);
    }
  }

  void startDrbd(ModelNode node) {
    tools(node).run(NodeTools.Script.UP);
    node.files = node.files.aged();
  }

  /** Follows every event. Clients write whenever they can, which is the worst case. */
  void afterEvent() {
    for (ModelNode node : nodes) {
      // after a failover that could not promote, the node is the source of the resync
      node.isOverruled &=
          node.replica.savedDisk != DiskState.INCONSISTENT && !node.replica.state.isInSync();
      isInKnownGap |= node.isOverruled && (node.replica.state.primary() || isAboutToStart(node));
      stack(node).noticeQuorum();
      layer(node).checkRecord();
      if (node.runsStack && !node.replica.isSuspended) {
        write(node.replica, peer(node).replica);
      }
    }
    if (nodes.getFirst().runsStack && nodes.getLast().runsStack) {
      violate("both nodes run the stack");
    }
    renumberUuids();
  }

  /**
   * The node's own Pacemaker starts the stack at once. The model has no clock, and could delay that
   * start past a person's repair.
   */
  private boolean isAboutToStart(ModelNode node) {
    return !hasRing
        && stack(node).isQuorate()
        && node.verdict == ModelNode.Verdict.USABLE
        && !node.cib.bans(node);
  }

  private void write(ModelReplica own, ModelReplica other) {
    boolean reachesOther = hasSession && other.state.hasDisk();
    if ((own.state.isConnected() && !hasSession)
        || !(own.state.isUpToDate() || (reachesOther && other.state.isUpToDate()))) {
      return;
    }
    if (!(own.state.isUpToDate() ? own : other).hasAllWrites) {
      violate("a stale replica is served");
    }
    own.hasAllWrites &= own.state.hasDisk();
    other.hasAllWrites &= reachesOther;
    own.sawItselfStale |= !own.state.hasDisk();
    other.sawItselfStale |= hasSession && !reachesOther;
  }

  int freshUuid() {
    int highest = 0;
    for (ModelNode node : nodes) {
      ModelReplica each = node.replica;
      highest =
          Math.max(
              highest,
              Math.max(
                  Math.max(each.currentUuid, each.bitmapUuid),
                  Math.max(each.exposedUuid, node.files.markedUuid)));
    }
    return highest + 1;
  }

  /** Only the equality of UUIDs matters, so they are numbered in the order of their occurrence. */
  private void renumberUuids() {
    int[] numbers = new int[freshUuid()];
    for (ModelNode node : nodes) {
      node.replica.currentUuid = number(node.replica.currentUuid, numbers);
      node.replica.bitmapUuid = number(node.replica.bitmapUuid, numbers);
      node.replica.exposedUuid = number(node.replica.exposedUuid, numbers);
      node.files = node.files.normalized(number(node.files.markedUuid, numbers));
    }
  }

  /** The first element counts the numbers in use, since 0 is no UUID. */
  private static int number(int uuid, int[] numbers) {
    if (uuid == 0) {
      return 0;
    }
    if (numbers[uuid] == 0) {
      numbers[uuid] = ++numbers[0];
    }
    return numbers[uuid];
  }

  /** Running, in sync, no ban; and Pacemaker would fail over. */
  boolean isHealthy() {
    return hasSession
        && nodes.stream().anyMatch(node -> node.runsStack)
        && nodes.stream()
            .allMatch(
                node ->
                    node.replica.state.isInSync()
                        && !node.isBlockedOnWitness
                        && node.savedCib.equals(ModelCib.EMPTY)
                        && node.cib.equals(ModelCib.EMPTY)
                        && (!model.design.isAutomatic()
                            || (hasRing && node.verdict == ModelNode.Verdict.UPTODATE)));
  }

  /** Whether a healthy cluster has a second holder mark, which 'cairn plan' reports as a change. */
  boolean hasMarkedStandby() {
    return isHealthy()
        && nodes.stream().anyMatch(node -> !node.runsStack && node.files.has(NodeFiles.MARK));
  }

  /** Clients get an answer, unless the layer is broken on both nodes. */
  boolean servesClients() {
    return nodes.stream()
        .anyMatch(
            node ->
                node.runsStack
                    && !node.isPaused()
                    && !stack(node).isIoBlocked()
                    && (node.replica.state.isUpToDate()
                        || (hasSession && peer(node).replica.state.isUpToDate()))
                    && (!node.isLayerBroken || peer(node).isLayerBroken));
  }

  StateKey key() {
    ModelNode first = nodes.getFirst();
    ModelNode second = nodes.getLast();
    return new StateKey(
        new StateKey.Bits()
            .add(isReplicationCut)
            .add(isSplit)
            .add(isWitnessOn)
            .add(hasSession)
            .add(hasRing)
            .add(vote, 2)
            .add(violation.isPresent())
            .value(),
        first.replica.key(),
        first.key(),
        second.replica.key(),
        second.key());
  }

  ModelWorld copy() {
    try {
      ModelWorld copy = (ModelWorld) clone();
      copy.nodes = List.of(nodes.getFirst().copy(), nodes.getLast().copy());
      return copy;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }
}

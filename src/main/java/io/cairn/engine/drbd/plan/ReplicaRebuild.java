package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.GenerationIds;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rebuild of a lost replica, on a new node or a new disk. A full sync runs from the remaining
 * replica and never the other way, because freshly created metadata always makes a sync target
 * (drbd_receiver.c of the 8.4 module, {@code drbd_uuid_compare}, rules 10 to 30).
 *
 * @param from the node with the remaining replica
 * @param to the node without one
 */
public record ReplicaRebuild(ResourceView view, ResourceView.OnNode from, ResourceView.OnNode to) {

  /** The rebuild; empty if there are two replicas or none, or if the state of one is unknown. */
  public static Optional<ReplicaRebuild> of(ResourceView view) {
    if (!view.isWhole()) {
      return Optional.empty();
    }
    ResourceView.OnNode one = view.seen().getFirst();
    ResourceView.OnNode other = view.seen().getLast();
    if (hasReplica(one, view) && hasNone(other)) {
      return Optional.of(new ReplicaRebuild(view, one, other));
    }
    return hasReplica(other, view) && hasNone(one)
        ? Optional.of(new ReplicaRebuild(view, other, one))
        : Optional.empty();
  }

  // metadata alone may belong to another resource
  private static boolean hasReplica(ResourceView.OnNode on, ResourceView view) {
    if (on.known().disk().metadata() instanceof Metadata.ToInsert) {
      return true;
    }
    boolean isItsNode = view.file(on.node()).isPresent() || on.minor().isPresent();
    return isItsNode && on.known().disk().metadata() instanceof Metadata.Used;
  }

  private static boolean hasNone(ResourceView.OnNode on) {
    return switch (on.known().disk().metadata()) {
      case Metadata.None _, Metadata.JustCreated _ -> true;
      case Metadata.Used _,
          Metadata.AtOldOffset _,
          Metadata.OutOfReach _,
          Metadata.ToInsert _,
          Metadata.Unknown _ ->
          false;
    };
  }

  /** Whether the whole node is new, not only its disk. */
  public boolean isNodeNew() {
    return view.file(to.node()).isEmpty();
  }

  /** The reason for the rebuild, as in {@code node2 is new}. */
  String why() {
    return isNodeNew() ? to.node() + " is new" : "the disk of " + to.node() + " is new";
  }

  /**
   * Whether the remaining replica is up to date. The on-disk metadata decides if the resource is
   * down, or if bringing it up was interrupted before the attach.
   */
  private boolean isGood() {
    boolean isAttached = from.minor().isPresent() && !from.isDiskless();
    boolean isKnownToDrbd = isAttached || view.isBroughtUp(from);
    return isKnownToDrbd
        ? from.isUpToDate()
        : from.ids().filter(GenerationIds::isUpToDate).isPresent();
  }

  public List<Finding> findings(Context context) {
    List<Finding> findings = new ArrayList<>();
    if (view.needsInsertion()) {
      // a third replica is being added; none was lost
    } else if (isGood()) {
      findings.add(
          DeclaredResources.isPartOfStack(view.declared(), context)
              ? oneOfThree()
              : oneReplicaOnly());
      new RebuildSource(this, context).refusal().ifPresent(findings::add);
    } else if (!view.seen().stream().allMatch(view::isBroughtUp)) {
      findings.add(noGoodReplica());
    }
    tooSmall(context).ifPresent(findings::add);
    return findings;
  }

  private Finding oneReplicaOnly() {
    return Finding.warning(Code.DRBD_ONE_REPLICA)
        .at(Location.of(view.name()))
        .saw(why() + ", and only " + from.node() + " has the data", "a replica on both nodes")
        .because(
            (from.isPrimary() || view.isConfiguredSingle(from.node())
                    ? ""
                    : "Writes made on "
                        + to.node()
                        + " since the nodes were last connected are missing from it. ")
                + "Until the resync is complete, losing "
                + from.node()
                + " means losing the data: make sure that you have a backup.",
            correction());
  }

  private Finding oneOfThree() {
    return Finding.warning(Code.DRBD_REPLICA_MISSING)
        .at(Location.of(view.name()))
        .saw(why() + ", and has no replica", "a replica on each node")
        .because("Redundancy is reduced until the resync is complete.", correction());
  }

  private String correction() {
    return "'cairn apply' starts a full resync from %s to %s. The resource stays in use meanwhile."
        .formatted(from.node(), to.node());
  }

  private Finding noGoodReplica() {
    return Finding.error(Code.DRBD_REMAINING_REPLICA_STALE)
        .at(Location.replica(view.name(), from.node()))
        .saw(
            from.minor()
                .map(minor -> "disk " + minor.disk().local())
                .orElse("a replica that lacks writes, according to its metadata"),
            "UpToDate")
        .because(
            "%s, and the remaining replica lacks the peer's last writes. A resync would make its data"
                    .formatted(capitalised(why()))
                + " the only version.",
            "If the old disk of "
                + to.node()
                + " is still readable, reinstall it. Otherwise restore a backup.");
  }

  private static String capitalised(String text) {
    return text.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + text.substring(1);
  }

  /** The size that the new disk must hold: the DRBD device's, else the peer disk's usable size. */
  private Optional<Size> needed() {
    return from.facts()
        .node()
        .blocks()
        .at(new DevicePath(view.slot().device()))
        .map(device -> device.size())
        .filter(size -> size.bytes() > 0)
        .or(() -> from.known().disk().size().map(disk -> Metadata.left(view.declared(), disk)));
  }

  private Optional<Finding> tooSmall(Context context) {
    Optional<Size> disk =
        context.sizeGrown(context.cluster().below(view.declared(), to.node()), to.node());
    boolean isAsLarge =
        from.known().disk().size().filter(old -> old.compareTo(disk.orElse(old)) <= 0).isPresent();
    // the metadata size is an estimate, and must not reject a disk of equal size
    if (disk.isEmpty() || isAsLarge) {
      return Optional.empty();
    }
    Size usableSize = Metadata.left(view.declared(), disk.get());
    return needed()
        .filter(size -> size.bytes() > usableSize.bytes())
        .map(
            size ->
                Finding.error(Code.DRBD_DISK_TOO_SMALL)
                    .at(Location.replica(view.name(), to.node()))
                    .saw(
                        "space for " + usableSize + " beside DRBD's metadata",
                        size + " or more, as " + from.node() + " has")
                    .because(
                        "DRBD refuses a peer whose disk is smaller than the resource.",
                        "Install a disk of at least that size."));
  }

  /** Revokes the primary's permission to start alone, once both replicas are in sync. */
  Optional<Step> revokeStartAlone(Condition copied) {
    boolean mayStartAlone =
        from.isPrimary() && !view.isConfiguredSingle(from.node()) && from.mayStartAlone();
    NodeName node = from.node();
    return mayStartAlone
        ? Optional.of(
            Step.layer(view.name(), "mark", node)
                .says("Require the peer for a promotion at boot", "both nodes have a replica again")
                .mark(PlanSymbol.CHANGE)
                .guard(view.guards().isPrimary())
                .guard(view.guards().isUpToDateOnBoth())
                .runs(DrbdCommands.mark(view.name()))
                .needs(copied)
                .build())
        : Optional.empty();
  }
}

package io.cairn.engine.drbd.check;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.ReplicaRebuild;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The checks of a resource's state. */
record StateRules(ResourceView view, Context context) {

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    ReplicaRules replicaRules = new ReplicaRules(view, context);
    Optional<Finding> split = SplitBrain.of(view, context).map(replicaRules::parted);
    if (split.isPresent()) {
      findings.add(split.get());
    } else {
      bothPrimary().ifPresent(findings::add);
      // the finding about a new node already says that nothing is replicated to it
      if (!view.isSingle() && ReplicaRebuild.of(view).filter(ReplicaRebuild::isNodeNew).isEmpty()) {
        connection().ifPresent(findings::add);
      }
    }
    restoreNotEnded().ifPresent(findings::add);
    noGoodReplica().ifPresent(findings::add);
    for (ResourceView.OnNode on : view.seen()) {
      on.minor().ifPresent(minor -> replicaRules.on(on, minor).forEach(findings::add));
    }
    return findings;
  }

  private Optional<Finding> bothPrimary() {
    List<NodeName> primaries =
        view.seen().stream()
            .filter(ResourceView.OnNode::isPrimary)
            .map(ResourceView.OnNode::node)
            .toList();
    return primaries.size() < 2 || view.declared().isShared()
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.DRBD_TWO_PRIMARIES)
                .at(Location.of(view.name()))
                .saw("primary on " + primaries, "primary on one node")
                .because(
                    "Two disconnected primaries make the replicas diverge.",
                    "Stop the layers above the resource on one node, then run there:\n  systemctl stop "
                        + DrbdPaths.target(view.name())
                        + " "
                        + DrbdPaths.primaryUnit(view.name())));
  }

  private Optional<Finding> connection() {
    List<ResourceView.OnNode> apart =
        view.seen().stream()
            .filter(on -> on.minor().filter(minor -> !minor.isConnected()).isPresent())
            .toList();
    if (apart.isEmpty()) {
      return Optional.empty();
    }
    String seen =
        apart.stream()
            .map(on -> on.node() + ": " + on.minor().orElseThrow().connectionWord())
            .collect(Collectors.joining(", "));
    boolean gaveUp =
        apart.stream()
            .anyMatch(on -> on.minor().orElseThrow().connection() == ConnectionState.STANDALONE);
    return Optional.of(gaveUp ? standAlone(seen) : waiting(seen));
  }

  private Finding standAlone(String seen) {
    return Finding.warning(Code.DRBD_STANDALONE)
        .at(Location.of(view.name()))
        .saw(seen, "connected")
        .because(
            "The start of the resource was interrupted, it was disconnected by hand, or DRBD refused the peer (different"
                + " secret or size). Nothing is replicated, and DRBD does not try to reconnect.",
            "'cairn apply' reconnects it. If it disconnects again, the kernel log shows the reason:\n  journalctl --dmesg | grep drbd");
  }

  private Finding waiting(String seen) {
    return Finding.warning(Code.DRBD_DISCONNECTED)
        .at(Location.of(view.name()))
        .saw(seen, "connected")
        .because(
            "Nothing is replicated: the peer falls further behind with every write.", whyWaiting());
  }

  private String whyWaiting() {
    return view.seen().stream()
        .filter(on -> on.minor().isEmpty())
        .findFirst()
        .map(
            on ->
                "The resource is down on %1$s%2$s. 'cairn apply' brings it up. To find the cause, on %1$s:\n  systemctl status %3$s"
                    .formatted(on.node(), on.facts().whatFailed(), DrbdPaths.upUnit(view.name())))
        .orElse(
            "DRBD reconnects automatically once the nodes reach each other. Check that no firewall blocks TCP port %d, and check the link:\n  ip -brief address"
                .formatted(view.slot().port()));
  }

  private Optional<Finding> restoreNotEnded() {
    List<ResourceView.OnNode> kept =
        view.everywhere().stream().filter(on -> on.known().goingBackTo().isPresent()).toList();
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    String snapshot = kept.getFirst().known().goingBackTo().orElseThrow();
    return Optional.of(
        Finding.error(Code.DRBD_RESTORE_INCOMPLETE)
            .at(Location.of(view.name()))
            .saw(
                "the replicas were being restored to snapshot %s; kept down on %s"
                    .formatted(
                        snapshot,
                        kept.stream()
                            .map(on -> on.node().text())
                            .collect(Collectors.joining(", "))),
                "all replicas at the same point in time")
            .because(
                "A restored replica and one that is not restored can have the same generation identifier. DRBD would connect them without a resync.",
                "Repeat the restore, with all nodes up:\n  cairn snapshot restore "
                    + view.name()
                    + " "
                    + snapshot));
  }

  private Optional<Finding> noGoodReplica() {
    boolean isUp =
        view.isWhole() && !view.isSingle() && view.seen().stream().allMatch(view::isBroughtUp);
    boolean isGood =
        view.seen().stream()
            .anyMatch(
                on ->
                    on.isUpToDate()
                        || on.minor()
                            .filter(minor -> minor.disk().peer() == DiskState.UP_TO_DATE)
                            .isPresent());
    boolean isNew = view.seen().stream().allMatch(ResourceView.OnNode::isNew);
    return !isUp || isGood || isNew
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.DRBD_NONE_UP_TO_DATE)
                .at(Location.of(view.name()))
                .saw(
                    view.seen().stream()
                        .map(on -> on.node() + ": " + on.minor().orElseThrow().disk().local())
                        .collect(Collectors.joining(", ")),
                    "UpToDate on at least one node")
                .because(
                    "DRBD knows of no replica that holds the last writes.",
                    "Compare the generation identifiers of both nodes, and restore a backup if necessary:\n  drbdadm show-gi "
                        + view.name()));
  }
}

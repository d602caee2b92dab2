package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.contract.step.ManagedFile;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.DrbdUnits;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.name.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The checks of resources that move together. */
final class GroupRules {
  private GroupRules() {}

  /**
   * The error for members that are primary on different nodes; only the operator may choose which
   * layers are interrupted. A member with two primaries has its own finding.
   */
  static Optional<Finding> split(Drbd resource, Context context) {
    DrbdGroup group = context.cluster().groupOf(resource);
    if (!group.hasSeveral()) {
      return Optional.empty();
    }
    Map<Drbd, NodeName> primaries = new LinkedHashMap<>();
    for (Drbd member : group.members()) {
      List<NodeName> nodes =
          ResourceView.of(member, context, MinorPortAllocation.in(context)).primaries();
      if (nodes.size() == 1) {
        primaries.put(member, nodes.getFirst());
      }
    }
    List<NodeName> nodes = primaries.values().stream().distinct().toList();
    if (nodes.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.DRBD_GROUP_SPLIT)
            .at(Location.of(group.first().name()))
            .saw(
                primaries.entrySet().stream()
                    .map(each -> each.getKey().name() + " is primary on " + each.getValue())
                    .collect(Collectors.joining(", ")),
                "all of them primary on one node")
            .because(
                "A service depends on these resources, and needs all of them on its node.",
                "Move them to one node, which interrupts the layers on the other one. Then run 'cairn apply':\n  cairn move %s %s"
                    .formatted(group.first().name(), nodes.getFirst())));
  }

  /**
   * The error for a running resource that would join a member which is not primary yet. Its target
   * would start nothing until that member is built, also after a failover or a reboot.
   */
  static Optional<Finding> joinsUnbuilt(Drbd resource, Context context) {
    DrbdGroup group = context.cluster().groupOf(resource);
    if (!group.hasSeveral()) {
      return Optional.empty();
    }
    ManagedFile target = DrbdUnits.target(resource, context.cluster());
    MinorPortAllocation slots = MinorPortAllocation.in(context);
    boolean isJoining =
        ResourceView.of(resource, context, slots).primaries().stream()
            .anyMatch(
                node ->
                    !DrbdUnits.withOmitted(target, node, context)
                        .isIn(context.facts(node).orElseThrow()));
    return group.members().stream()
        .filter(
            member -> isJoining && ResourceView.of(member, context, slots).primaries().isEmpty())
        .findFirst()
        .map(
            unbuilt ->
                Finding.error(Code.DRBD_GROUP_MEMBER_NOT_PRIMARY)
                    .at(Location.of(unbuilt.name()))
                    .saw(
                        "%s is in use, and %s is primary nowhere"
                            .formatted(resource.name(), unbuilt.name()),
                        "both of them primary")
                    .because(
                        "If this apply stopped halfway, the running layers would not start after a failover or a reboot.",
                        "Apply the new resource and its file system first. Then add that to the 'over' of the service, and apply again."));
  }

  /** The warnings for snapshot schedules that cover only a part of a service's data. */
  static List<Finding> schedules(Cluster cluster) {
    return cluster.servicesOverSeveralResources().stream()
        .filter(
            service ->
                cluster.downFrom(service).stream().anyMatch(each -> !each.snapshots().isEmpty()))
        .map(
            service ->
                Finding.warning(Code.SNAP_SEVERAL_RESOURCES)
                    .at(Location.of(service.name()))
                    .saw(
                        "scheduled snapshots below a service with several DRBD resources",
                        "snapshots of all its data at one point in time")
                    .because(
                        "Each layer is snapshotted at its own time. A database may not start from these snapshots, or be corrupt.",
                        "Use the service's own backup tool, or put all its data on one file system."))
        .toList();
  }
}

package io.cairn.engine.lvm.sizing;

import io.cairn.contract.Context;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * The declared devices that a group of Cairn's does not use yet, provided that all its current
 * devices are declared. They are added to the group, for example to replace a lost device.
 *
 * @param backings at least one
 */
public record VgExtension(List<Below.Backing> backings) {
  public VgExtension {
    backings = List.copyOf(backings);
  }

  /** The extension; empty if no device is to be added, or that is unknown. */
  public static Optional<VgExtension> of(
      VgLayers layers, NodeName node, Context context, LvmFacts facts) {
    List<Pv> members = facts.members(layers.name());
    boolean isWhole = facts.group(layers.name()).filter(vg -> vg.missing() == 0).isPresent();
    if (!isWhole || members.isEmpty()) {
      return Optional.empty();
    }
    List<Below.Backing> backings =
        candidates(layers, node, context, facts).stream()
            .filter(backing -> isNoMember(context.device(backing, node), members, facts))
            .toList();
    return backings.isEmpty() ? Optional.empty() : Optional.of(new VgExtension(backings));
  }

  private static List<Below.Backing> candidates(
      VgLayers layers, NodeName node, Context context, LvmFacts facts) {
    if (layers.isExisting()) {
      return layers.addedArrays(node);
    }
    boolean isElsewhere =
        facts.members(layers.name()).stream()
            .anyMatch(
                pv ->
                    context.devicesBelow(layers.group(), node).stream()
                        .noneMatch(device -> VgCapacity.isAt(pv, device, facts.node())));
    // a volume group on a DRBD resource is the same on all nodes, and grows with the resource
    return !layers.isManaged(facts) || layers.isReplicated() || isElsewhere
        ? List.of()
        : context.cluster().allBelow(layers.group(), node);
  }

  private static boolean isNoMember(DevicePath device, List<Pv> members, LvmFacts facts) {
    return members.stream().noneMatch(pv -> VgCapacity.isAt(pv, device, facts.node()));
  }

  /** The devices to add. */
  public List<DevicePath> devices(Context context, NodeName node) {
    return backings.stream().map(backing -> context.device(backing, node)).toList();
  }
}

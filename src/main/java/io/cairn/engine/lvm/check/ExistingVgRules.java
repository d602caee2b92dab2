package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.sizing.VgCapacity;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The checks that a group with {@code existing: true} is there, local, and on its devices. */
record ExistingVgRules(VgLayers layers, NodeName node, Context context, LvmFacts facts) {
  List<Finding> findings() {
    if (facts.group(layers.name()).isEmpty()) {
      return List.of(notFound());
    }
    List<Finding> findings = new ArrayList<>();
    List<Pv> members = facts.members(layers.name());
    members.stream().filter(this::isOnDrbd).forEach(pv -> findings.add(replicated(pv)));
    // a device that matches none may be the missing one, which has its own finding
    if (members.stream().noneMatch(pv -> pv.presence() == Pv.Presence.MISSING)) {
      context.cluster().allBelow(layers.group(), node).stream()
          .filter(backing -> !layers.addedArrays(node).contains(backing))
          .map(backing -> context.device(backing, node))
          .filter(path -> members.stream().noneMatch(pv -> VgCapacity.isAt(pv, path, facts.node())))
          .forEach(path -> findings.add(noMember(path, members)));
    }
    return findings;
  }

  private boolean isOnDrbd(Pv pv) {
    BlockDevices blocks = facts.node().blocks();
    return pv.path().startsWith("/dev/drbd")
        || blocks.behind(pv.path()).flatMap(blocks::drbdBelow).isPresent();
  }

  private Finding notFound() {
    List<String> names =
        facts.groups().found().stream().flatMap(List::stream).map(Vg::name).toList();
    return Finding.error(Code.LVM_EXISTING_NOT_FOUND)
        .at(Location.on(node, layers.name()))
        .saw(
            names.isEmpty() ? "no volume groups" : "the volume groups " + String.join(", ", names),
            "a volume group " + layers.name())
        .because(
            "Cairn does not create a volume group that has 'existing: true'.",
            "Give the layer the name of the volume group, or list the nodes that have it in"
                + " 'nodes'. On "
                + node
                + ":\n  vgs");
  }

  private Finding replicated(Pv pv) {
    return Finding.error(Code.LVM_EXISTING_ON_DRBD)
        .at(Location.on(node, layers.name()))
        .saw("the physical volume " + pv.path() + ", which is backed by DRBD", "local devices")
        .because(
            "Cairn never deactivates an existing volume group, so it could not fail over.",
            "Name a local volume group.");
  }

  private Finding noMember(DevicePath device, List<Pv> members) {
    return Finding.error(Code.LVM_OTHER_PVS)
        .at(Location.on(node, layers.name()))
        .saw(members.stream().map(Pv::path).collect(Collectors.joining(", ")), device.text())
        .because(
            "To a volume group that has 'existing: true', Cairn adds only an array that it creates.",
            "Declare the current physical volumes, or leave 'over' out.");
  }
}

package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The volume groups of a node that are not Cairn's, such as the system's. They are shown and never
 * changed. Groups that LVM filters out, or was not asked about, are recognized by the devices of
 * their volumes.
 */
public record ForeignVgs(NodeName node, Context context, NodeFacts facts) {
  // lvm(8): the first single hyphen separates the volume group from the logical volume
  private static final Pattern MAPPED =
      Pattern.compile("/dev/mapper/((?:[^-]|--)+)-(?:[^-]|--)+(?:-.*)?");

  /** One line for each group; missing devices are reported from LVM's own warnings. */
  public List<NodeState> states() {
    return names().stream().map(this::state).toList();
  }

  private SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>();
    for (Device device : facts.blocks().devices()) {
      Matcher matcher = MAPPED.matcher(device.path());
      if (device.type().equals("lvm") && matcher.matches()) {
        names.add(matcher.group(1).replace("--", "-"));
      }
    }
    for (Vg group : groups()) {
      if (group.tags().contains(SnapshotTags.cluster(context.cluster().name()))) {
        names.remove(group.name());
      } else {
        names.add(group.name());
      }
    }
    VgLayers.on(context.cluster(), node).stream()
        .map(VolumeGroup::name)
        .forEach(name -> names.remove(name.text()));
    return names;
  }

  private List<Vg> groups() {
    return LvmFacts.of(facts).groups().found().orElse(List.of());
  }

  /** The number of missing devices in the group; 0 if LVM was not asked. */
  private int missing(String name) {
    return groups().stream().filter(group -> group.name().equals(name)).mapToInt(Vg::missing).sum();
  }

  private NodeState state(String name) {
    int missing = missing(name);
    return new NodeState(
        node,
        "group " + name,
        missing > 0 ? Health.DEGRADED : Health.OK,
        missing > 0
            ? missing + " of its physical volumes are missing"
            : "a volume group that is not declared in the file",
        List.of());
  }
}

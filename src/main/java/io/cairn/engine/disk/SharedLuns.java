package io.cairn.engine.disk;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule against one LUN of a SAN as the disk of several nodes. */
final class SharedLuns {
  /**
   * udev's link for a WWN in the format of storage arrays (SPC-4, NAA 6). Serial numbers and
   * shorter WWNs repeat among virtual and cheap disks. The vendor IDs of VMware and Hyper-V are
   * left out, because a copied disk image can keep its WWN.
   */
  private static final Pattern WWN =
      Pattern.compile(
          "^/dev/disk/by-id/(?:wwn-0x|dm-uuid-mpath-3)(6(?!000c29|002248)[0-9a-f]{31})$");

  private record Use(NodeName node, DevicePath path, String wwn, boolean isBlank) {}

  private SharedLuns() {}

  static List<Finding> findings(Context context) {
    Map<String, List<Use>> byWwn =
        context.cluster().nodes().keySet().stream()
            .flatMap(node -> uses(node, context))
            .collect(Collectors.groupingBy(Use::wwn, TreeMap::new, Collectors.toList()));
    return byWwn.values().stream()
        .filter(uses -> uses.stream().map(Use::node).distinct().count() > 1)
        .map(SharedLuns::finding)
        .toList();
  }

  private static Stream<Use> uses(NodeName node, Context context) {
    return context.facts(node).stream()
        .flatMap(
            facts ->
                context.cluster().disksOf(node).keySet().stream()
                    .flatMap(path -> use(node, path, facts.blocks()).stream()));
  }

  private static Optional<Use> use(NodeName node, DevicePath path, BlockDevices blocks) {
    return blocks
        .at(path)
        .flatMap(
            disk ->
                wwn(disk, blocks)
                    .map(
                        wwn ->
                            new Use(
                                node,
                                path,
                                wwn,
                                disk.signature().isEmpty() && blocks.over(disk).isEmpty())));
  }

  private static Optional<String> wwn(BlockDevices.Device disk, BlockDevices blocks) {
    return blocks.paths(disk).stream()
        .flatMap(link -> WWN.matcher(link).results())
        .map(found -> found.group(1))
        .findFirst();
  }

  /** Only a warning once all have content: an error would block the repair of a running cluster. */
  private static Finding finding(List<Use> uses) {
    Use first = uses.getFirst();
    String disks =
        uses.stream().map(use -> use.node() + ":" + use.path()).collect(Collectors.joining(", "));
    return (uses.stream().anyMatch(Use::isBlank)
            ? Finding.error(Code.DISK_SHARED_LUN)
            : Finding.warning(Code.DISK_SHARED_LUN))
        .at(Location.on(first.node(), first.path()))
        .saw(disks + " have the WWN " + first.wwn(), "a separate disk for each node")
        .because(
            "The nodes would overwrite each other's data, and there would be only one copy.",
            "Give each node a LUN of its own, and name it in 'over'. Do not wipe this one while another node uses it.");
  }
}

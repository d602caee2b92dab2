package io.cairn.engine.disk;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.LayerTraits;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The checks of disks and partitions. */
final class DiskRules {
  private DiskRules() {}

  static List<Finding> of(Context context) {
    List<Finding> findings = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .ifPresent(
              facts ->
                  DiskView.of(node, facts, context)
                      .forEach(view -> findings.addAll(of(view, facts, context))));
    }
    DiskEngine.all(context.cluster()).forEach(layer -> findings.addAll(unequal(layer, context)));
    findings.addAll(SharedLuns.findings(context));
    return List.copyOf(findings);
  }

  static List<Finding> of(DiskView view, NodeFacts facts, Context context) {
    if (view.disk().isEmpty()) {
      return List.of(missing(view));
    }
    List<Finding> findings = new ArrayList<>();
    Device disk = view.disk().get();
    if (view.shared().isPresent()) {
      findings.addAll(new SharedDiskRules(view, view.shared().get()).findings());
    } else {
      used(view, disk, facts).or(() -> foreign(view, disk, facts)).ifPresent(findings::add);
      if (view.wanted().compareTo(disk.size()) > 0) {
        findings.add(tooSmall(view, disk));
      }
    }
    for (Partition layer : view.declared()) {
      new PartitionGrowth(view, context).finding(layer).ifPresent(findings::add);
      twice(view, layer, facts).ifPresent(findings::add);
    }
    return findings;
  }

  private static Finding missing(DiskView view) {
    return Finding.error(Code.DISK_NOT_FOUND)
        .at(Location.on(view.node(), view.path()))
        .saw("no such device", "the disk of " + names(view))
        .because(
            "The partition is to be created on this disk.",
            "Compare with the disks of " + view.node() + ":\n  ls -l /dev/disk/by-id/");
  }

  private static String names(DiskView view) {
    return view.declared().stream().map(l -> l.name().text()).collect(Collectors.joining(", "));
  }

  /** The disk is in use, so the finding does not suggest wiping it. */
  private static Optional<Finding> used(DiskView view, Device disk, NodeFacts facts) {
    List<String> users = new ArrayList<>(BlockDevices.mounted(disk));
    view.foreign().forEach(upper -> users.addAll(facts.blocks().usersBy(upper)));
    if (view.partitions().isEmpty()) {
      users.addAll(facts.writers(disk));
    }
    if (users.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.DISK_IN_USE)
            .at(Location.on(view.node(), view.path()))
            .saw(
                disk.path() + ": " + String.join(", ", users),
                "a blank disk, or only the partitions " + names(view))
            .because(
                "The current user of the disk would lose its data.",
                "Name another disk in the cluster file. To use the free space behind this disk's partitions, declare one of them with 'existing: true'. To see the contents of this disk, on "
                    + view.node()
                    + ":\n  lsblk --fs "
                    + view.path()));
  }

  private static Optional<Finding> foreign(DiskView view, Device disk, NodeFacts facts) {
    List<String> seen = new ArrayList<>();
    disk.signature().ifPresent(type -> seen.add("the signature of " + type));
    disk.partitionTable()
        .filter(table -> !table.equals("gpt") || view.partitions().isEmpty())
        .ifPresent(table -> seen.add("a partition table (" + table + ")"));
    view.foreign().forEach(p -> seen.add(inWords(p)));
    if (seen.isEmpty() && view.partitions().isEmpty()) {
      BlankDevice.seen(facts, view.path()).ifPresent(seen::add);
    }
    if (seen.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.DISK_NOT_BLANK)
            .at(Location.on(view.node(), view.path()))
            .saw(
                disk.path() + ": " + String.join(", ", seen),
                "a blank disk, or only the partitions " + names(view))
            .because(
                "Cairn does not destroy data that it did not create.",
                BlankDevice.advice(view.node(), view.path())));
  }

  private static String inWords(Device device) {
    return device.path()
        + device.partitionLabel().map(l -> " named " + l).orElse("")
        + device.signature().map(s -> " with " + s).orElse("");
  }

  private static Finding tooSmall(DiskView view, Device disk) {
    return Finding.error(Code.DISK_TOO_SMALL)
        .at(Location.on(view.node(), view.path()))
        .saw(
            names(view)
                + " need "
                + view.wanted()
                + " with the partition table, the disk has "
                + disk.size(),
            "at most " + disk.size())
        .because(
            "The partitions do not fit on the disk.",
            "Declare smaller sizes, or use another disk.");
  }

  private static Optional<Finding> twice(DiskView view, Partition layer, NodeFacts facts) {
    Optional<String> name = Optional.of(PartitionName.of(layer));
    List<String> others =
        facts.blocks().devices().stream()
            .filter(d -> d.partitionLabel().equals(name))
            .filter(d -> !view.partitions().contains(d))
            .map(Device::path)
            .toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.DISK_DUPLICATE_PARTITION)
            .at(Location.on(view.node(), PartitionName.device(layer)))
            .saw(String.join(", ", others), "the name only on " + view.path())
            .because(
                "The partition is identified by its name, so either one could be used.",
                "Rename the other partition:\nsfdisk --part-label DISK NUMBER NEW-NAME"));
  }

  /** The backing devices of a replicated layer must have the same number of sectors. */
  private static List<Finding> unequal(Partition layer, Context context) {
    if (Neighbors.in(context.cluster()).consumers(layer).stream()
        .noneMatch(LayerTraits::needsEqualBackings)) {
      return List.of();
    }
    Map<NodeName, Size> sizes = new LinkedHashMap<>();
    for (NodeName node : context.cluster().nodesOf(layer)) {
      context
          .facts(node)
          .ifPresent(
              facts -> size(layer, node, facts, context).ifPresent(size -> sizes.put(node, size)));
    }
    if (sizes.values().stream().distinct().count() < 2) {
      return List.of();
    }
    String seen =
        sizes.entrySet().stream()
            .map(
                e -> e.getKey() + ": " + e.getValue() + " (" + e.getValue().sectors() + " sectors)")
            .collect(Collectors.joining(", "));
    Size least = sizes.values().stream().min(Size::compareTo).orElseThrow();
    long mebibytes = (least.bytes() - DiskView.TABLE.bytes()) >> 20;
    return List.of(
        Finding.error(Code.DISK_SIZES_DIFFER)
            .at(Location.of(layer.name()))
            .saw(seen, "the same number of sectors on every node")
            .because(
                "The DRBD device is only as large as the smallest partition; the rest is wasted.",
                "Declare a size that fits on all nodes:\nsize: " + mebibytes + "M"));
  }

  /** The partition's size; the disk's size if the partition is yet to be created without one. */
  private static Optional<Size> size(
      Partition layer, NodeName node, NodeFacts facts, Context context) {
    DevicePath disk = context.deviceBelow(layer, node);
    return DiskView.of(node, facts, context).stream()
        .filter(view -> view.path().equals(disk))
        .flatMap(
            view ->
                view
                    .partition(layer)
                    .map(Device::size)
                    .or(() -> layer.size().map(DiskView::whole).map(Size::new))
                    .or(
                        () ->
                            view.shared().isPresent()
                                ? view.size(layer)
                                : view.disk().map(Device::size))
                    .stream())
        .findFirst();
  }
}

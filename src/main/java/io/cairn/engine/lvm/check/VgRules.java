package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.plan.VgLayerInsertion;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.sizing.SectorSizes;
import io.cairn.engine.lvm.sizing.VgCapacity;
import io.cairn.engine.lvm.sizing.VgExtension;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of one volume group and its volumes on one node. */
public record VgRules(VgLayers layers, NodeName node, Context context, LvmFacts facts) {
  /** Whether the group may be changed: it is Cairn's, or it is absent and can be created. */
  public static boolean allowsWork(
      VgLayers layers, NodeName node, Context context, LvmFacts facts) {
    return new VgRules(layers, node, context, facts)
        .forGroup().stream().noneMatch(f -> f.severity() == Finding.Severity.ERROR);
  }

  /** The findings of the group and its volumes. */
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(forGroup());
    for (InVolumeGroup layer : layers.all()) {
      LvRules rules = new LvRules(layer, layers, node, context, facts);
      findings.addAll(rules.findings());
      findings.addAll(rules.kept());
    }
    if (facts.unknown().isEmpty()) {
      findings.addAll(new PoolReserve(layers, node, context, facts).findings());
    }
    return List.copyOf(findings);
  }

  /** The findings of the group as a whole. */
  public List<Finding> forGroup() {
    List<Finding> findings = new ArrayList<>();
    if (facts.unknown().isPresent()) {
      return findings;
    }
    Optional<Vg> group = facts.group(layers.name());
    if (layers.isExisting()) {
      findings.addAll(new ExistingVgRules(layers, node, context, facts).findings());
      group.flatMap(this::extents).ifPresent(findings::add);
      VgExtension.of(layers, node, context, facts)
          .ifPresent(
              more -> {
                findings.addAll(extension(more));
                sectors().ifPresent(findings::add);
              });
    } else if (group.isPresent()) {
      foreign(group.get()).ifPresent(findings::add);
      findings.addAll(
          VgExtension.of(layers, node, context, facts)
              .map(this::extension)
              .orElseGet(() -> elsewhere().stream().toList()));
      autoactivation(group.get()).ifPresent(findings::add);
      extents(group.get()).ifPresent(findings::add);
      VgExtension.of(layers, node, context, facts).flatMap(_ -> sectors()).ifPresent(findings::add);
    } else if (lifting().isEmpty() && context.activeOn(layers.group()).contains(node)) {
      missingDisks().forEach(disk -> findings.add(notThere(disk)));
      devices().forEach(device -> occupied(device).ifPresent(findings::add));
      sectors().ifPresent(findings::add);
    }
    // a missing device has to be resolved first, and counts as empty meanwhile
    if (findings.isEmpty() && group.filter(g -> g.missing() > 0).isEmpty()) {
      ExtentAllocation.of(layers, node, context, facts)
          .flatMap(this::tooLittle)
          .ifPresent(findings::add);
    }
    return findings;
  }

  private Optional<Finding> sectors() {
    return new SectorSizes(layers.group(), node, context).mixed();
  }

  /** The group's devices; while a layer is yet to be inserted, the devices below that layer. */
  private List<DevicePath> devices() {
    return lifting()
        .map(lifting -> List.of(lifting.device()))
        .orElseGet(() -> context.devicesBelow(layers.group(), node));
  }

  private Optional<VgLayerInsertion> lifting() {
    return VgLayerInsertion.of(layers.group(), node, context, facts);
  }

  private String tag() {
    return SnapshotTags.cluster(context.cluster().name());
  }

  private Optional<Finding> foreign(Vg group) {
    if (group.tags().contains(tag()) || context.isAdopting()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LVM_FOREIGN_VG)
            .at(Location.on(node, layers.name()))
            .saw(
                "a volume group of that name "
                    + (group.tags().isEmpty()
                        ? "without a tag"
                        : "with the tags " + String.join(", ", group.tags())),
                "none, or one with the tag " + tag())
            .because(
                "Cairn does not change a volume group that it did not create.",
                "To let Cairn create its own logical volumes in this volume group, and change nothing else,"
                    + " add 'existing: true' to the layer. Otherwise use another name in the cluster file."));
  }

  private Optional<Finding> elsewhere() {
    List<Pv> members = facts.members(layers.name());
    List<String> others =
        members.stream()
            .filter(pv -> pv.presence() != Pv.Presence.MISSING)
            .filter(pv -> devices().stream().noneMatch(d -> VgCapacity.isAt(pv, d, facts.node())))
            .map(Pv::path)
            .toList();
    List<DevicePath> without =
        devices().stream()
            .filter(d -> members.stream().noneMatch(pv -> VgCapacity.isAt(pv, d, facts.node())))
            .toList();
    boolean isOneMissing = members.stream().anyMatch(pv -> pv.presence() == Pv.Presence.MISSING);
    // an unmatched device may be the missing one, which has its own finding
    if (others.isEmpty() && (without.isEmpty() || isOneMissing)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LVM_OTHER_PVS)
            .at(Location.on(node, layers.name()))
            .saw(
                members.stream().map(Pv::path).collect(Collectors.joining(", ")),
                devices().stream().map(DevicePath::text).collect(Collectors.joining(", ")))
            .because(
                "Cairn cannot move a volume group to other devices yet.",
                "Declare the current physical volumes."));
  }

  private List<Finding> extension(VgExtension more) {
    List<Finding> findings = new ArrayList<>();
    for (Below.Backing backing : more.backings()) {
      boolean isMissing =
          backing instanceof Below.OnDisk(var path) && facts.node().blocks().at(path).isEmpty();
      DevicePath device = context.device(backing, node);
      (isMissing ? Optional.of(notThere(device)) : occupied(device)).ifPresent(findings::add);
    }
    return findings;
  }

  private Optional<Finding> autoactivation(Vg group) {
    if (!layers.isReplicated()
        || group.activation() == Vg.Activation.WHEN_TOLD
        || context.isAdopting()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LVM_AUTOACTIVATION)
            .at(Location.on(node, layers.name()))
            .saw(
                "autoactivation enabled",
                "disabled: its unit activates the volume group on the primary")
            .because(
                "LVM could activate the volume group on DRBD's backing device.",
                "vgchange --setautoactivation n " + layers.name()));
  }

  /** The declared disks that are missing on the node. */
  private List<DevicePath> missingDisks() {
    return context.cluster().allBelow(layers.group(), node).stream()
        .flatMap(
            backing -> backing instanceof Below.OnDisk(var path) ? Stream.of(path) : Stream.of())
        .filter(path -> facts.node().blocks().at(path).isEmpty())
        .toList();
  }

  private Finding notThere(DevicePath disk) {
    return Finding.error(Code.LVM_DISK_NOT_FOUND)
        .at(Location.on(node, disk))
        .saw("no such device", "a disk of " + layers.name())
        .because(
            "The volume group is to be created on this disk.",
            "Compare with the disks of " + node + ":\n  ls -l /dev/disk/by-id/");
  }

  private Optional<Finding> extents(Vg group) {
    return group.extent().equals(Extents.SIZE)
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.LVM_EXTENT_SIZE)
                .at(Location.on(node, layers.name()))
                .saw("extents of " + group.extent(), "extents of " + Extents.SIZE)
                .because(
                    "Cairn computes all sizes in extents, so they would be wrong.",
                    "vgchange --physicalextentsize 4M " + layers.name()));
  }

  /** The device holds other data or is in use; wiping is never suggested for a device in use. */
  private Optional<Finding> occupied(DevicePath path) {
    BlockDevices blocks = facts.node().blocks();
    Optional<Device> found = blocks.at(path);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Device device = found.get();
    List<String> users = new ArrayList<>(blocks.users(device));
    users.addAll(facts.node().writers(device));
    if (!users.isEmpty()) {
      return Optional.of(
          Finding.error(Code.LVM_DEVICE_IN_USE)
              .at(Location.on(node, path))
              .saw(device.path() + ": " + String.join(", ", users), "a blank device")
              .because(
                  "The current user of the device would lose its data.",
                  "Name another device in the cluster file. To see the contents of this device, on "
                      + node
                      + ":\n  lsblk --fs "
                      + path));
    }
    List<String> seen = new ArrayList<>();
    device.partitionTable().ifPresent(table -> seen.add("a partition table (" + table + ")"));
    device
        .signature()
        .ifPresentOrElse(
            type -> {
              if (!isBegun(path, type)) {
                seen.add(type);
              }
            },
            () ->
                BlankDevice.seen(facts.node(), path)
                    .filter(_ -> !LvmPaths.started(layers.name()).isOn(path, facts.node()))
                    .ifPresent(seen::add));
    if (seen.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LVM_DEVICE_NOT_BLANK)
            .at(Location.on(node, path))
            .saw(device.path() + ": " + String.join(", ", seen), "a blank device")
            .because(
                "Cairn does not destroy data that it did not create.",
                BlankDevice.advice(node, path)));
  }

  /** Whether the device is an orphan physical volume left by an interrupted Cairn step. */
  private boolean isBegun(DevicePath path, String signature) {
    return signature.equals("LVM2_member")
        && LvmPaths.started(layers.name()).isOn(path, facts.node())
        && facts.physicalVolumes().found().stream()
            .flatMap(List::stream)
            .filter(pv -> VgCapacity.isAt(pv, path, facts.node()))
            .allMatch(pv -> pv.group().isEmpty());
  }

  private Optional<Finding> tooLittle(ExtentAllocation allocation) {
    if (allocation.fits()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LVM_VG_TOO_SMALL)
            .at(Location.on(node, layers.name()))
            .saw(
                allocation.missing().equals(Extents.NONE)
                    ? String.join("; ", allocation.crowded())
                    : allocation.sum() + ": " + allocation.missing() + " too many",
                allocation.missing().equals(Extents.NONE)
                    ? "at most the capacity of each device"
                    : "at most " + allocation.capacity().total())
            .because(
                "An extent is "
                    + Extents.SIZE
                    + "; each logical volume is rounded up to whole extents.",
                "Declare smaller sizes, or more devices."));
  }
}

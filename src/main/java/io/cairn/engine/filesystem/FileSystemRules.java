package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.UndeclaredLayer;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Below;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Manual;
import io.cairn.graph.Mobility;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The checks of file systems and mounts. */
final class FileSystemRules {
  private FileSystemRules() {}

  /** The findings for one surveyed node. */
  static List<Finding> of(FileSystem layer, NodeName node, Context context, FileSystemFacts facts) {
    if (context.isConverted(layer, node)) {
      return List.of();
    }
    List<Finding> findings = new ArrayList<>();
    DevicePath device = context.deviceBelow(layer, node);
    Optional<Device> found = facts.node().blocks().at(device);
    Optional<Mounts.Mount> mount = facts.node().mounts().at(layer.mount());
    if (found.isEmpty() && context.cluster().below(layer, node) instanceof Below.OnDisk) {
      findings.add(missing(layer, node, device));
    }
    boolean isAdopted = AdoptedFileSystem.of(layer, node, context).isPresent();
    List<Finding> otherwise =
        isAdopted ? List.of() : new RedeclaredFileSystem(layer, node, context, facts).findings();
    findings.addAll(otherwise);
    if (otherwise.isEmpty() && !isAdopted) {
      found
          .flatMap(it -> used(layer, node, it, facts, context))
          .or(
              () ->
                  facts
                      .content(device)
                      .flatMap(
                          content ->
                              foreign(
                                  new FileSystemClaim(layer, node, context.cluster()),
                                  device,
                                  content,
                                  facts)))
          .ifPresent(findings::add);
    }
    mount
        .filter(m -> found.isEmpty() || !found.equals(facts.source(m)))
        .filter(m -> !isStillThere(layer, node, context, facts, m))
        .ifPresent(m -> findings.add(wrongSource(layer, node, device, m)));
    point(layer, node, facts.point(layer.name())).ifPresent(findings::add);
    return findings;
  }

  /**
   * Whether the file system is still mounted from its former device; the plan inserts the declared
   * one.
   */
  private static boolean isStillThere(
      FileSystem layer, NodeName node, Context context, FileSystemFacts facts, Mounts.Mount mount) {
    return FileSystemLayerInsertion.of(layer, node, context, facts)
        .flatMap(lifting -> facts.node().blocks().at(lifting.device()))
        .filter(device -> facts.source(mount).filter(device::equals).isPresent())
        .isPresent();
  }

  /**
   * The finding for a file system that is mounted on several nodes, although only one may mount it
   * at a time.
   */
  static Optional<Finding> twice(FileSystem layer, Context context) {
    List<NodeName> nodes =
        context.cluster().nodesOf(layer).stream()
            .filter(
                node ->
                    context
                        .facts(node)
                        .filter(f -> f.mounts().at(layer.mount()).isPresent())
                        .isPresent())
            .toList();
    if (nodes.size() < 2 || !(context.cluster().mobility(layer) instanceof Mobility.MovesWith)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.FS_MOUNTED_TWICE)
            .at(Location.of(layer.name()))
            .saw(layer.mount() + " is mounted on " + nodes, "on one node")
            .because(
                layer.format().word()
                    + " is not a cluster file system: writes from two nodes corrupt it.",
                "Unmount the file system immediately on the node that is not primary."));
  }

  /**
   * XFS depends on the sector size of the device it was created on, and a replicated device has the
   * sector size of the local backing disk.
   */
  static Optional<Finding> sectors(FileSystem layer, Context context) {
    Optional<Drbd> base = context.cluster().mobility(layer).resource();
    if (layer.format() != FileSystemFormat.XFS || base.isEmpty()) {
      return Optional.empty();
    }
    Map<NodeName, Size> sectors = new LinkedHashMap<>();
    for (NodeName node : context.cluster().nodesOf(base.get())) {
      context
          .facts(node)
          .flatMap(facts -> facts.blocks().at(context.deviceBelow(base.get(), node)))
          .flatMap(Device::sector)
          .ifPresent(sector -> sectors.put(node, sector));
    }
    if (Set.copyOf(sectors.values()).size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(Code.FS_SECTOR_SIZES_DIFFER)
            .at(Location.of(layer.name()))
            .saw(
                sectors.entrySet().stream()
                    .map(on -> "%s: %d bytes".formatted(on.getKey(), on.getValue().bytes()))
                    .collect(Collectors.joining(", ")),
                "the same logical sector size below " + base.get().name())
            .because(
                "An XFS created on the smaller sectors does not mount on the larger ones, so it"
                    + " would be unavailable after a move or failover.",
                "Use disks with the same sector size below "
                    + base.get().name()
                    + ", or another file system. To see the sector sizes, on each node:\n  lsblk"
                    + " --output NAME,LOG-SEC"));
  }

  /** Whether the signature has the type and label of this layer's file system. */
  static boolean isOurs(DeviceSignature.Holds holds, FileSystem layer) {
    return holds.type().equals(layer.format().word())
        && holds.label().equals(Optional.of(Label.of(layer)));
  }

  private static Finding missing(FileSystem layer, NodeName node, DevicePath device) {
    return Finding.error(Code.FS_DISK_NOT_FOUND)
        .at(Location.on(node, device))
        .saw("no such device", "the disk below " + layer.name())
        .because(
            "The file system is to be created on this disk.",
            "Compare with the disks of " + node + ":\n  ls -l /dev/disk/by-id/");
  }

  private static Optional<Finding> foreign(
      FileSystemClaim claim, DevicePath device, DeviceSignature content, FileSystemFacts facts) {
    FileSystem layer = claim.layer();
    NodeName node = claim.node();
    boolean mayBeOurs = !claim.isMissing(facts.node());
    String seen =
        switch (content) {
          case DeviceSignature.Blank _
              when FileSystemCommands.begun(layer).isOn(device, facts.node()) ->
              "";
          case DeviceSignature.Blank _ -> BlankDevice.seen(facts.node(), device).orElse("");
          case DeviceSignature.Unknown _ -> "";
          case DeviceSignature.Ambiguous _ -> "several conflicting signatures";
          case DeviceSignature.Holds holds ->
              mayBeOurs && isOurs(holds, layer) ? "" : holds.inWords();
          case DeviceSignature.Unfinished(var of) ->
              mayBeOurs && isOurs(of, layer) ? "" : "an unfinished " + of.inWords();
        };
    if (seen.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.FS_NOT_BLANK)
            .at(Location.on(node, device))
            .saw(
                seen,
                !mayBeOurs
                    ? "a blank device"
                    : "a blank device, or %s labelled %s"
                        .formatted(layer.format().word(), Label.of(layer)))
            .because(
                "Creating "
                    + layer.name()
                    + " would destroy this data, and Cairn does not destroy data that it did not create.",
                mayBeOurs
                    ? wayOut(layer, node, device, content, facts)
                    : BlankDevice.advice(node, device)));
  }

  /** Never suggests wiping a device that is in use, or that Cairn formatted for this layer. */
  private static String wayOut(
      FileSystem layer,
      NodeName node,
      DevicePath device,
      DeviceSignature content,
      FileSystemFacts facts) {
    if (content instanceof DeviceSignature.Holds(var type, var label, _)
        && label.equals(Optional.of(Label.of(layer)))) {
      return "Declare 'type: "
          + type
          + "' again. If the data is no longer needed, or is saved elsewhere, then remove the"
          + " file system with '"
          + UndeclaredLayer.destroy(layer.name().text())
          + "' and declare the other type.";
    }
    if (isMounted(device, facts)) {
      return "The device is mounted. Name another device in the cluster file.";
    }
    String before =
        content instanceof DeviceSignature.Holds(var type, _, _) && type.equals("drbd")
            ? "The data of the DRBD resource precedes its metadata and is still there. To use"
                + " the data without DRBD, see "
                + Manual.WITHOUT_THIRD_COPY
                + ".\n"
            : "";
    return before + BlankDevice.advice(node, device);
  }

  private static boolean isMounted(DevicePath device, FileSystemFacts facts) {
    Optional<Device> found = facts.node().blocks().at(device);
    return facts.node().mounts().all().stream()
        .anyMatch(
            mount -> facts.source(mount).filter(d -> found.equals(Optional.of(d))).isPresent());
  }

  private static Optional<Finding> used(
      FileSystem layer, NodeName node, Device found, FileSystemFacts facts, Context context) {
    List<String> users = new ArrayList<>();
    found.mountPoints().stream().filter("[SWAP]"::equals).forEach(_ -> users.add("used as swap"));
    BlockDevices blocks = facts.node().blocks();
    blocks.over(found).forEach(upper -> users.addAll(blocks.usersBy(upper)));
    if (facts.contents().get(found.path()) instanceof DeviceSignature.Blank) {
      // only on a blank device: a file system's own tools, such as resize2fs, also write to its
      // device
      users.addAll(facts.node().writers(found));
    }
    facts.node().mounts().all().stream()
        .filter(m -> facts.source(m).filter(found::equals).isPresent())
        .filter(m -> !m.target().equals(layer.mount()))
        // a bind mount of a subdirectory, manual or by a container, is not a second use
        .filter(m -> !m.target().startsWith(layer.mount() + "/"))
        // the agent nfsserver has bound it; the hand-over refuses other mounts itself
        .filter(m -> !(context.isAdopting() && m.target().equals("/var/lib/nfs")))
        .forEach(m -> users.add("mounted at " + m.target()));
    if (users.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.FS_DEVICE_IN_USE)
            .at(Location.on(node, found.path()))
            .saw(String.join(", ", users), "used by " + layer.name() + " alone")
            .because(
                "Two users of one device destroy each other's data.",
                "Name another device in the cluster file, or release this one. To see what uses"
                    + " it, on "
                    + node
                    + ":\n  lsblk --fs "
                    + found.path()));
  }

  private static Finding wrongSource(
      FileSystem layer, NodeName node, DevicePath device, Mounts.Mount mount) {
    return Finding.error(Code.FS_WRONG_DEVICE)
        .at(Location.on(node, layer.mount()))
        .saw(mount.source() + " (" + mount.type() + ")", device.text())
        .because(
            "Writes to this mount do not reach the declared device.",
            "Stop the processes that use the mount, then:\numount " + layer.mount());
  }

  private static Optional<Finding> point(FileSystem layer, NodeName node, MountPoint point) {
    String seen =
        switch (point) {
          case MountPoint.Mounted _, MountPoint.Absent _ -> "";
          case MountPoint.Directory(_, var entries) when entries.isEmpty() -> "";
          case MountPoint.Directory(_, var entries) ->
              "the directory contains " + String.join(", ", entries);
          case MountPoint.Unknown(var why) -> why;
        };
    if (seen.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.FS_MOUNT_POINT_NOT_EMPTY)
            .at(Location.on(node, layer.mount()))
            .saw(seen, "an empty directory while nothing is mounted there")
            .because(
                "The mount would hide these files, which may have been written while the file"
                    + " system was not mounted.",
                "Review the files, and move them elsewhere:\nls -la " + layer.mount()));
  }
}

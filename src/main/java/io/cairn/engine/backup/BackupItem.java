package io.cairn.engine.backup;

import io.cairn.contract.Context;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterLayer;
import io.cairn.graph.Layer;
import io.cairn.graph.LayerTraits;
import io.cairn.graph.Mobility;
import io.cairn.graph.Neighbors;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A layer with a backup of its own: a file system with all its contents, the boot disk of a VM or
 * all its dedicated volumes, or a volume that is unused, exported by iSCSI, or a further disk of a
 * VM.
 */
record BackupItem(Layer layer) {
  /** The items among the layers, except those that the file excludes. */
  static List<BackupItem> among(List<Layer> layers, Cluster cluster, Backup backup) {
    return layers.stream()
        .filter(layer -> isOne(layer, cluster))
        .filter(layer -> !isLeftOut(layer, cluster, backup))
        .map(BackupItem::new)
        .filter(item -> !item.holds(backup.to()))
        .toList();
  }

  static boolean isOne(Layer layer, Cluster cluster) {
    return switch (LayerTraits.backupData(layer)) {
      // a brick is backed up as a part of its volume
      case FILES -> cluster.above(layer).stream().noneMatch(GlusterLayer.class::isInstance);
      case NETWORK_FILES -> true;
      case BOOT_DISK -> !(below(layer, cluster) instanceof FileSystem);
      case BLOCKS -> VmDisks.ownerOf(layer, cluster).isEmpty() && isInNoOtherBackup(layer, cluster);
      case NONE -> false;
    };
  }

  /** Whether no backup of a layer above includes the device's data. */
  private static boolean isInNoOtherBackup(Layer device, Cluster cluster) {
    Neighbors neighbors = Neighbors.in(cluster);
    List<Layer> between = neighbors.intermediates(device);
    boolean isFurtherDisk =
        Stream.concat(Stream.of(device), between.stream())
            .anyMatch(each -> VmDisks.userOf(each, cluster).isPresent());
    return between.stream().noneMatch(each -> isOne(each, cluster))
        && (isFurtherDisk
            || neighbors.consumers(device).stream().allMatch(LayerTraits::leavesBackupToDevice));
  }

  private static Layer below(Layer layer, Cluster cluster) {
    return cluster.lowerLayers(layer).getFirst();
  }

  /**
   * Whether the file excludes the layer, or a layer below it. Excluding a VM excludes all its
   * disks; excluding one disk does not exclude the others.
   */
  static boolean isLeftOut(Layer layer, Cluster cluster, Backup backup) {
    return Stream.of(
            Stream.of(layer),
            VmDisks.userOf(layer, cluster).stream(),
            VmDisks.lowerWithoutFurther(layer, cluster).stream()
                .flatMap(lower -> cluster.downFrom(lower).stream()))
        .flatMap(layers -> layers.map(Layer::name))
        .anyMatch(backup.without()::contains);
  }

  /** A cluster file may put the repository on a shared file system (FILE-104). */
  private boolean holds(String path) {
    return mount().filter(mount -> (path + "/").startsWith(mount + "/")).isPresent();
  }

  LayerName name() {
    return layer.name();
  }

  /** Whether several nodes have the layer, each with its own data. */
  boolean isOnEach(Cluster cluster) {
    return cluster.mobility(layer) instanceof Mobility.Fixed && cluster.nodesOf(layer).size() > 1;
  }

  /** Whether the layer is backed up as files rather than as a block device. */
  boolean hasFiles() {
    return mount().isPresent();
  }

  /** The mount point; empty for a block device. */
  Optional<String> mount() {
    return LayerTraits.mountPoint(layer);
  }

  /** Whether the layer is a shared file system, mounted on several nodes at once. */
  boolean isShared(Cluster cluster) {
    return hasFiles() && cluster.isShared(layer);
  }

  /**
   * The nodes on which the layer is active. {@link Context#activeOn} also names those that only
   * have its lower layers.
   */
  List<NodeName> users(Context context) {
    return context.activeOn(layer).stream()
        .filter(context.cluster().nodesOf(layer)::contains)
        .toList();
  }

  /**
   * The nodes that back up and restore the layer: for a shared file system, the first that has it
   * mounted.
   */
  List<NodeName> workers(Context context) {
    List<NodeName> users = users(context);
    if (!isShared(context.cluster())) {
      return users;
    }
    return users.stream()
        .sorted(
            Comparator.comparing((NodeName node) -> !isMountedOn(node, context))
                .thenComparing(node -> context.facts(node).isEmpty()))
        .limit(1)
        .toList();
  }

  private boolean isMountedOn(NodeName node, Context context) {
    return context.facts(node).flatMap(facts -> mount().flatMap(facts.mounts()::at)).isPresent();
  }

  /**
   * Whether the weekly restore test runs; always for a device, since reading it needs no free
   * space.
   */
  boolean isTriedWeekly(Backup backup) {
    return !hasFiles() || !backup.untried().contains(name());
  }

  /** The mount point or device that is read on that node. */
  String source(NodeName node, Context context) {
    return switch (LayerTraits.backupData(layer)) {
      case FILES, NETWORK_FILES -> mount().orElseThrow();
      case BOOT_DISK ->
          VmDisks.dedicatedResource(layer, context.cluster())
              .map(resource -> context.device(resource, node))
              .orElseGet(() -> context.devicesBelow(layer, node).getFirst())
              .text();
      case BLOCKS, NONE -> context.device(layer, node).text();
    };
  }

  /** Whether the backup is an archive of the volumes on its {@link #source}. */
  boolean hasVolumes() {
    return layer instanceof VirtualMachine vm && vm.volumes().isDedicated();
  }

  /** The arguments that tell the script what to back up. */
  List<String> arguments(NodeName node, Context context) {
    return hasVolumes()
        ? List.of(source(node, context), "volumes")
        : List.of(source(node, context));
  }

  /** The unit that is active exactly while the layer is active on the node. */
  String unit(Cluster cluster) {
    return Units.active(layer, cluster).or(() -> Units.below(layer, cluster)).orElseThrow();
  }
}

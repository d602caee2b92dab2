package io.cairn.engine.disk;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Layer;
import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * One disk of one node, as declared and as observed.
 *
 * @param declared its declared partitions, in file order
 * @param disk the device, if it exists
 * @param partitions its existing partitions
 * @param shared its table, if the file declares a partition on it as existing
 */
record DiskView(
    NodeName node,
    DevicePath path,
    List<Partition> declared,
    Optional<Device> disk,
    List<Device> partitions,
    Optional<PartitionTable> shared) {
  /** The space before the first partition, and after the last one for the backup GPT. */
  static final Size TABLE = Size.mebibytes(2);

  DiskView {
    declared = List.copyOf(declared);
    partitions = List.copyOf(partitions);
  }

  static List<DiskView> of(NodeName node, NodeFacts facts, Context context) {
    return context.cluster().disksOf(node).entrySet().stream()
        .map(entry -> of(node, facts, entry.getKey(), entry.getValue()))
        .filter(view -> !view.declared().isEmpty())
        .toList();
  }

  private static List<Partition> partitions(List<Layer> layers) {
    return layers.stream().filter(Partition.class::isInstance).map(Partition.class::cast).toList();
  }

  private static DiskView of(NodeName node, NodeFacts facts, DevicePath path, List<Layer> layers) {
    Optional<Device> disk = facts.blocks().at(path);
    return new DiskView(
        node,
        path,
        partitions(layers),
        disk,
        disk.map(facts.blocks()::over).orElse(List.of()),
        isShared(layers) ? Optional.of(PartitionTable.of(path, facts)) : Optional.empty());
  }

  /** Whether a disk with these layers has partitions of the administrator's. */
  static boolean isShared(List<Layer> layers) {
    return layers.stream()
        .anyMatch(layer -> layer instanceof ExistingLayer(_, _, _, ExistingDevice.Partition _));
  }

  /** The layer's partition, if it exists. */
  Optional<Device> partition(Partition layer) {
    Optional<String> name = Optional.of(PartitionName.of(layer));
    return partitions.stream().filter(p -> p.partitionLabel().equals(name)).findFirst();
  }

  /** The current or future size of the partition: as declared, or the rest of the disk. */
  Optional<Size> size(Partition layer) {
    return partition(layer)
        .map(Device::size)
        .or(() -> layer.size().map(DiskView::whole).map(Size::new))
        .or(this::rest);
  }

  /** The size of a new partition without a declared one. */
  private Optional<Size> rest() {
    long bytes =
        shared.isPresent()
            ? freeBehind().bytes() - sum(missing())
            : disk.map(all -> all.size().bytes() - wanted().bytes()).orElse(0L);
    return bytes > 0 ? Optional.of(new Size(bytes)) : Optional.empty();
  }

  /** The declared partitions that the kernel does not have. */
  List<Partition> missing() {
    return declared.stream().filter(layer -> partition(layer).isEmpty()).toList();
  }

  /** The whole MiB between the last partition and the backup GPT. */
  Size freeBehind() {
    long used =
        partitions.stream()
            .mapToLong(
                p -> whole(new Size(p.start().map(Size::bytes).orElse(0L) + p.size().bytes())))
            .max()
            .orElse(0);
    long end =
        disk.map(all -> ((all.size().bytes() - DiskCommands.END * 512L) >> 20) << 20).orElse(0L);
    return new Size(Math.max(0, end - used));
  }

  /** The space for the missing partitions; one without a size needs at least 1 MiB. */
  Size wantedBehind() {
    return new Size(
        sum(missing())
            + (missing().stream().filter(layer -> layer.size().isEmpty()).count() << 20));
  }

  private static long sum(List<Partition> layers) {
    return layers.stream().flatMap(layer -> layer.size().stream()).mapToLong(DiskView::whole).sum();
  }

  /** The partitions on the disk that are not declared. */
  List<Device> foreign() {
    return partitions.stream()
        .filter(p -> declared.stream().noneMatch(l -> partition(l).equals(Optional.of(p))))
        .toList();
  }

  /** The names of the declared partitions that exist. */
  List<String> present() {
    return declared.stream()
        .filter(layer -> partition(layer).isPresent())
        .map(PartitionName::of)
        .toList();
  }

  /** The sum of the declared sizes; a partition that takes the rest counts as zero. */
  Size wanted() {
    return new Size(sum(declared) + TABLE.bytes());
  }

  /** Rounds up to whole MiB, so that the next partition is aligned. */
  static long whole(Size size) {
    return Math.ceilDiv(size.bytes(), 1L << 20) << 20;
  }
}

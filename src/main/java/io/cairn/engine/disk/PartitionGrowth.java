package io.cairn.engine.disk;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Partition;
import io.cairn.graph.unit.Size;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The growth of partitions that are smaller than declared, or than a grown disk allows. They grow
 * online (the kernel's BLKPG, since 3.6), and only into adjacent free space: no partition is ever
 * moved.
 */
record PartitionGrowth(DiskView view, Context context) {
  /** The smallest gain for which a partition without a declared size grows. */
  private static final Size LEAST = Size.mebibytes(2);

  /** The future size; empty if the partition does not grow. */
  Optional<Size> target(Partition layer) {
    return wanted(layer)
        .filter(size -> most(layer).filter(most -> size.compareTo(most) <= 0).isPresent());
  }

  /** The wanted size, if larger than the current one. */
  private Optional<Size> wanted(Partition layer) {
    return view.partition(layer)
        .map(Device::size)
        .flatMap(
            has ->
                layer
                    .size()
                    .map(size -> new Size(DiskView.whole(size)))
                    .filter(size -> size.compareTo(has) > 0)
                    .or(
                        () ->
                            layer.size().isPresent()
                                ? Optional.empty()
                                : most(layer)
                                    .filter(all -> all.bytes() - has.bytes() >= LEAST.bytes())));
  }

  /** The next partition on the disk. */
  private Optional<Device> next(Partition layer) {
    return start(layer)
        .flatMap(
            start ->
                view.partitions().stream()
                    .filter(other -> other.start().filter(s -> s.compareTo(start) > 0).isPresent())
                    .min(Comparator.comparing(other -> other.start().orElseThrow())));
  }

  private Optional<Size> start(Partition layer) {
    return view.partition(layer).flatMap(Device::start);
  }

  /** The size up to the next partition or the end of the disk; empty if the start is unknown. */
  private Optional<Size> most(Partition layer) {
    return start(layer)
        .flatMap(
            start ->
                next(layer)
                    .flatMap(Device::start)
                    .or(
                        () ->
                            view.disk()
                                .map(
                                    disk -> new Size(disk.size().bytes() - DiskCommands.END * 512)))
                    .map(end -> new Size(((end.bytes() - start.bytes()) >> 20) << 20)));
  }

  List<Step> steps() {
    return view.declared().stream()
        .filter(layer -> view.shared().stream().allMatch(table -> table.own(layer).isPresent()))
        .flatMap(layer -> target(layer).map(size -> step(layer, size)).stream())
        .toList();
  }

  private Step step(Partition layer, Size size) {
    DiskCommands commands = new DiskCommands(view.path());
    Size start = start(layer).orElseThrow();
    Size has = view.partition(layer).map(Device::size).orElseThrow();
    Size end = new Size(start.bytes() + size.bytes());
    Step.Builder step = Step.layer(layer.name(), "grow", view.node());
    view.shared()
        .flatMap(table -> table.own(layer))
        .ifPresent(entry -> step.guard(new SharedDiskCommands(view.path()).isOwn(entry)));
    return step.says(
            "Extend partition %s from %s to %s"
                .formatted(layer.name(), has.beside(size), size.beside(has)),
            layer
                .size()
                .map(declared -> "the file declares " + declared)
                .orElse(view.path() + " has grown since the partition was created"))
        .mark(PlanSymbol.CHANGE)
        .guard(commands.isDisk(view.disk().orElseThrow().size()))
        .guard(commands.isAlone(layer, start, has, end))
        .runs(context.beforeItGrows(layer, view.node()))
        .runs(grow(layer, size), Command.SETTLE)
        .check(commands.isAlone(layer, start, size, end))
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .needs(context.abovePrepared(layer, view.node()))
        .provides(Condition.grown(layer.name(), view.node()))
        .build();
  }

  private Command grow(Partition layer, Size size) {
    Command grow = new DiskCommands(view.path()).grow(layer, size);
    return view.shared().isPresent()
        ? new SharedDiskCommands(view.path()).keepingBootFlag(grow)
        : grow;
  }

  /** The reason why the partition cannot reach its declared size or use the free space. */
  Optional<Finding> finding(Partition layer) {
    Optional<Size> has = view.partition(layer).map(Device::size);
    Optional<Size> declared = layer.size().map(size -> new Size(DiskView.whole(size)));
    if (has.isPresent() && declared.filter(size -> size.compareTo(has.get()) < 0).isPresent()) {
      return Optional.of(larger(layer, has.get(), declared.get()));
    }
    return wanted(layer)
        .filter(_ -> target(layer).isEmpty())
        .map(size -> noFreeSpace(layer, has.orElseThrow(), size));
  }

  private Location place(Partition layer) {
    return Location.on(view.node(), layer.name());
  }

  private Finding larger(Partition layer, Size has, Size declared) {
    return Finding.error(Code.DISK_PARTITION_LARGER)
        .at(place(layer))
        .saw(has.toString(), declared.toString())
        .because(
            "Cairn does not shrink partitions: the data at the end would be lost.",
            "Declare the current size.");
  }

  private Finding noFreeSpace(Partition layer, Size has, Size wanted) {
    Optional<Size> most = most(layer);
    return Finding.error(Code.DISK_NO_SPACE_TO_GROW)
        .at(place(layer))
        .saw(
            next(layer)
                    .map(next -> "the next partition is " + inWords(next))
                    .orElse(
                        most.isPresent()
                            ? "the end of the disk follows"
                            : "the partition's position is unknown")
                + ": the size is %s, and can be at most %s".formatted(has, most.orElse(has)),
            wanted.toString())
        .because(
            "A partition can grow only into free space directly after it; Cairn does not move"
                + " partitions.",
            "Declare at most %s, or move the layer that needs more space to another disk."
                .formatted(most.orElse(has)));
  }

  private static String inWords(Device partition) {
    return partition.partitionLabel().orElse("an unnamed partition")
        + " ("
        + partition.path()
        + ", "
        + partition.size()
        + ")";
  }
}

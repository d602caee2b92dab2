package io.cairn.engine.disk;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The checks of a disk that has a partition with {@code existing: true}, and partitions of Cairn's.
 */
record SharedDiskRules(DiskView view, PartitionTable table) {
  List<Finding> findings() {
    Optional<String> signature = view.disk().flatMap(BlockDevices.Device::signature);
    if (signature.isPresent() || !table.scheme().equals(Optional.of("gpt"))) {
      return List.of(notGpt(signature));
    }
    List<Finding> findings = new ArrayList<>();
    view.declared().stream().filter(this::isTaken).map(this::foreign).forEach(findings::add);
    if (view.wantedBehind().compareTo(view.freeBehind()) > 0) {
      findings.add(tooLittle());
    }
    return findings;
  }

  private boolean isTaken(Partition layer) {
    return !table.named(layer).stream().allMatch(PartitionTable.Entry::isOwn)
        || (view.partition(layer).isPresent() && table.own(layer).isEmpty());
  }

  /** A signature of the whole disk, such as firmware RAID's, may claim the space at its end. */
  private Finding notGpt(Optional<String> signature) {
    String seen =
        signature
            .map(type -> "the signature of " + type + " on the whole disk")
            .or(() -> table.scheme().map(scheme -> "a partition table (" + scheme + ")"))
            .orElse("no partition table that could be read");
    return Finding.error(Code.DISK_TABLE_NOT_GPT)
        .at(Location.on(view.node(), view.path()))
        .saw(seen, "a GPT")
        .because(
            "Cairn identifies its partitions by their GPT names, and never converts a partition table.",
            "Create the partition with fdisk(8), and declare it with 'existing: true' and its 'number'.");
  }

  private Finding foreign(Partition layer) {
    return Finding.error(Code.DISK_FOREIGN_PARTITION)
        .at(Location.on(view.node(), layer.name()))
        .saw(
            "a partition of that name on " + view.path(),
            "none, or one of the type " + PartitionTable.OWN_TYPE)
        .because(
            "Cairn does not change a partition that it did not create.",
            "Give the layer another name, or declare it with 'existing: true' and its 'number'.");
  }

  private Finding tooLittle() {
    return Finding.error(Code.DISK_TOO_SMALL)
        .at(Location.on(view.node(), view.path()))
        .saw(
            view.freeBehind() + " free behind the last partition",
            "at least "
                + view.wantedBehind()
                + " for "
                + view.missing().stream().map(PartitionName::of).collect(Collectors.joining(", ")))
        .because(
            "The partitions do not fit on the disk.",
            "Declare smaller sizes, or use another disk.");
  }
}

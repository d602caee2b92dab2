package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.storage.ExistingDevice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The checks that every disk holds either one layer or partitions. */
final class DiskChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  DiskChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  private record Use(String layer, ProvidedKind offer, Value.Word over) {
    /** The whole disk, by udev's naming: {@code virtio-x-part1} belongs to {@code virtio-x}. */
    String wholeDisk() {
      return DiskChecks.wholeDisk(over.text());
    }

    boolean excludes(Use other) {
      boolean sameDevice = over.text().equals(other.over.text());
      return sameDevice
          ? offer != ProvidedKind.PARTITION || other.offer != ProvidedKind.PARTITION
          : takesAll() || other.takesAll();
    }

    boolean isAgain(Use other) {
      return layer.equals(other.layer) && over.text().equals(other.over.text());
    }

    private boolean takesAll() {
      return offer != ProvidedKind.PARTITION && over.text().equals(wholeDisk());
    }
  }

  static String wholeDisk(String path) {
    return path.replaceFirst("-part\\d+$", "");
  }

  void run() {
    for (String node : draft.nodeNames()) {
      disksOf(node);
    }
    draft.layers().values().forEach(layer -> Draft.occupied(layer).forEach(this::kernelName));
  }

  private void disksOf(String node) {
    Map<String, List<Use>> uses = new LinkedHashMap<>();
    for (String name : stack.on(node)) {
      Value.Fields layer = draft.layer(name);
      Draft.occupied(layer, node).stream()
          .filter(Draft::isDisk)
          .filter(over -> StackChecks.fits(draft, layer, over))
          .distinct()
          .map(over -> use(name, layer, over))
          .forEach(
              use -> alone(use, uses.computeIfAbsent(use.wholeDisk(), _ -> new ArrayList<>())));
    }
  }

  /** An existing partition counts as a use of its own device, which nothing else may name. */
  private static Use use(String name, Value.Fields layer, Value.Word over) {
    return layer
        .word("number")
        .map(number -> new ExistingDevice.Partition(Integer.parseInt(number.text())))
        .map(partition -> partition.pathOn(over.text()))
        .map(path -> new Use(name, ProvidedKind.DISK, new Value.Word(over.at(), path)))
        .orElseGet(() -> new Use(name, Draft.type(layer).offers(), over));
  }

  /** Checks the use against earlier uses of the same disk and of its partitions. */
  private void alone(Use use, List<Use> earlier) {
    earlier.stream()
        // a duplicate within one list is reported by the list's reader
        .filter(other -> !use.isAgain(other) && use.excludes(other))
        .findFirst()
        .ifPresent(other -> twice(use, other));
    earlier.add(use);
  }

  private void twice(Use use, Use other) {
    problems.add(
        problems
            .at(ProblemCode.DISK_TWICE, use.over().at())
            .saw(
                "'"
                    + use.layer()
                    + "' and '"
                    + other.layer()
                    + "' (line "
                    + other.over().at().line()
                    + ") on "
                    + use.wholeDisk(),
                "one layer per disk, or partitions")
            .because("The layers would overwrite each other."));
  }

  private void kernelName(Value.Word over) {
    if (Draft.isDisk(over) && new DevicePath(over.text()).isKernelName()) {
      problems.add(
          problems
              .at(ProblemCode.KERNEL_NAME, over.at())
              .saw("'" + over.text() + "'", "a path in /dev/disk/by-id/")
              .because(over.text() + " can refer to a different disk after a reboot.")
              .correct(
                  "list the disk's persistent names:\nfind /dev/disk/by-id/ -lname '*"
                      + over.text().replaceFirst(".*/", "/")
                      + "'"));
    }
  }
}

package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks that sizes are within the limits of the engines. */
final class SizeChecks {
  private static final long MIB = 1L << 20;

  /** The default partition alignment of parted(8) and sfdisk(8). */
  private static final Size GRAIN = new Size(MIB);

  /** Less than a shell and an init system need. */
  private static final Size LEAST_MEMORY = Size.mebibytes(16);

  /**
   * Limits of c-max-rate (drbd.conf-8.4(5); linux/drbd_limits.h: 250 to 4 Mi, in KiB per second).
   */
  private static final Size LEAST_RATE = new Size(250 << 10);

  private static final Size MOST_RATE = Size.mebibytes(4096);

  /** The minimum size of mkfs.xfs(8) since 5.19. */
  private static final Size LEAST_XFS = Size.mebibytes(300);

  /** The minimum single-device size that mkfs.btrfs 6.2 reports. */
  private static final Size LEAST_BTRFS = new Size(114_294_784);

  /** An upper bound of DRBD's internal metadata on a disk of minimal size. */
  private static final Size DRBD_METADATA = Size.mebibytes(1);

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  SizeChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft.layers().forEach(this::layer);
    draft.nodeNames().forEach(this::lastTakesTheRest);
  }

  private void layer(String name, Value.Fields layer) {
    LayerType type = Draft.type(layer);
    if (type.offers() == ProvidedKind.PARTITION) {
      layer.word("size").ifPresent(this::partition);
    }
    atLeast(layer, "memory", LEAST_MEMORY);
    rates(layer).forEach(this::rate);
    switch (type.word()) {
      case "xfs" -> fileSystem(name, LEAST_XFS);
      case "btrfs" -> fileSystem(name, LEAST_BTRFS);
      default -> {}
    }
  }

  /** Checks that a sized layer below the file system, also through DRBD, is large enough for it. */
  private void fileSystem(String fileSystem, Size least) {
    List<String> over = List.of(fileSystem);
    Size needed = least;
    // a resource may be stacked on one other resource, but no deeper
    for (int depth = 0; depth <= 2; depth++) {
      List<String> replicas = new ArrayList<>();
      for (String below :
          over.stream().flatMap(o -> DraftStack.lower(draft, o).stream()).toList()) {
        if (Draft.type(draft.layer(below)).offers() == ProvidedKind.REPLICA) {
          replicas.add(below);
        } else {
          largeEnough(draft.layer(below), fileSystem, needed);
        }
      }
      over = replicas;
      needed = new Size(needed.bytes() + DRBD_METADATA.bytes());
    }
  }

  private void largeEnough(Value.Fields below, String fileSystem, Size least) {
    boolean isSized =
        switch (Draft.type(below).offers()) {
          case PARTITION, VOLUME, THIN -> true;
          case DISK,
              ARRAY,
              ENCRYPTED,
              GROUP,
              POOL,
              REPLICA,
              FILE_SYSTEM,
              SHARED,
              NOTHING,
              MACHINE,
              ADDRESS,
              TIMER,
              SERVICE ->
              false;
        };
    size(below, "size")
        .filter(size -> isSized && Extents.holding(size).size().compareTo(least) < 0)
        .ifPresent(
            _ ->
                out(
                    below.word("size").orElseThrow(),
                    "at least " + least + " for the file system '" + fileSystem + "' on it"));
  }

  /** The declared rates: one for all connections, or one for each named node. */
  private static Stream<Value.Word> rates(Value.Fields layer) {
    return layer.value("rate").orElse(null) instanceof Value.Fields byNode
        ? byNode.byKey().keySet().stream().flatMap(node -> byNode.word(node).stream())
        : layer.word("rate").stream();
  }

  private void rate(Value.Word word) {
    Size size = Size.parse(word.text()).orElseThrow();
    if (size.compareTo(LEAST_RATE) < 0) {
      out(word, "at least " + LEAST_RATE);
    } else if (size.compareTo(MOST_RATE) > 0) {
      out(word, "at most " + MOST_RATE);
    }
  }

  private void atLeast(Value.Fields layer, String key, Size least) {
    size(layer, key)
        .filter(size -> size.compareTo(least) < 0)
        .ifPresent(_ -> out(layer.word(key).orElseThrow(), "at least " + least));
  }

  private void partition(Value.Word word) {
    Size size = Size.parse(word.text()).orElseThrow();
    if (size.compareTo(GRAIN) < 0 || size.bytes() % MIB != 0) {
      out(word, "whole MiB, at least one: partitions are aligned to 1 MiB");
    }
  }

  private void out(Value.Word word, String wanted) {
    problems.add(
        problems.at(ProblemCode.SIZE_RANGE, word.at()).saw("'" + word.text() + "'", wanted));
  }

  private void lastTakesTheRest(String node) {
    Map<String, String> taken = new HashMap<>();
    for (String name : stack.on(node)) {
      Value.Fields layer = draft.layer(name);
      boolean partition =
          Draft.type(layer).offers() == ProvidedKind.PARTITION && !Draft.isExisting(layer);
      Optional<Value.Word> disk =
          Draft.over(layer, node).stream().filter(_ -> partition).findFirst();
      disk.flatMap(over -> Optional.ofNullable(taken.get(over.text())))
          .ifPresent(taker -> noSpace(layer, taker, disk.orElseThrow().text()));
      disk.filter(_ -> layer.omits("size")).ifPresent(over -> taken.putIfAbsent(over.text(), name));
    }
  }

  private void noSpace(Value.Fields layer, String taker, String disk) {
    problems.add(
        problems
            .at(ProblemCode.NO_SPACE, layer.at())
            .saw(
                "'" + taker + "' has no size and takes all remaining space on " + disk,
                "a partition without a size as the last on its disk"));
  }

  private static Optional<Size> size(Value.Fields layer, String key) {
    return layer.word(key).flatMap(word -> Size.parse(word.text()));
  }
}

package io.cairn.app;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.AllEngines;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.edit.SizeEdit;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.Resizing;
import io.cairn.diagnostic.Code;
import io.cairn.engine.lvm.check.VolumeSizes;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.unit.Size;
import io.cairn.plan.Planner;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * {@code cairn grow} and {@code shrink}: writes a new size into the cluster file, and applies it.
 */
public record ResizeLayer(Invocation invocation, String layer, String size, ChangeMode mode) {
  /** Grows to the size, or by it if it begins with {@code +}. */
  public Result grow() {
    ClusterFile file = invocation.parse();
    Layer named = NameLookup.layer(file.cluster(), layer);
    Optional<Layer> sized = sized(named, file.cluster(), LayerGuide::growing);
    if (sized.isEmpty()) {
      return disksBelow(named, file).run(this::grown, mode, command("grow"));
    }
    Size now = now(file, sized.get());
    Size wanted = grown(now);
    if (wanted.compareTo(now) < 0) {
      throw new UserException(
          "%s, and %s is less. To make it smaller: cairn shrink %s %s. Nothing was changed."
              .formatted(inWords(sized.get(), now), wanted, layer, size));
    }
    return resize("grow", file, sized.get(), wanted);
  }

  public Result shrink() {
    ClusterFile file = invocation.parse();
    Layer named = NameLookup.layer(file.cluster(), layer);
    Layer sized =
        sized(named, file.cluster(), LayerGuide::shrinking)
            .orElseThrow(
                () ->
                    fixed(
                        named,
                        "is directly on a disk, whose size is fixed. Use a volume instead."));
    Size now = now(file, sized);
    Size wanted = parse(size, "");
    if (wanted.compareTo(now) > 0) {
      throw new UserException(
          "%s, and %s is more. To make it larger: cairn grow %s %s. Nothing was changed."
              .formatted(inWords(sized, now), wanted, layer, size));
    }
    return resize("shrink", file, sized, wanted);
  }

  private String command(String verb) {
    return "cairn " + verb + " " + layer + " " + size;
  }

  private Size grown(Size now) {
    boolean adds = size.startsWith("+");
    Size given = parse(adds ? size.substring(1) : size, ", with + for an increase");
    return adds ? new Size(Math.addExact(now.bytes(), given.bytes())) : given;
  }

  private CloudVolumeGrowth disksBelow(Layer named, ClusterFile file) {
    return CloudVolumeGrowth.below(named, file, invocation)
        .orElseThrow(
            () ->
                fixed(
                    named,
                    invocation.isLab()
                        ? "is directly on a disk of the lab. To enlarge that: 'cairn lab disk grow NODE DISK SIZE', then 'cairn apply --lab'."
                        : "is directly on a disk, whose size is fixed."));
  }

  /** The layer whose declared size determines the size of this one; empty if that is a disk. */
  private static Optional<Layer> sized(
      Layer layer, Cluster cluster, Function<LayerGuide, Resizing> direction) {
    return switch (direction.apply(AllEngines.build().of(layer).guide(layer, cluster))) {
      case Resizing.Itself _ -> Optional.of(layer);
      case Resizing.Below _ ->
          cluster.lowerLayers(layer).stream()
              .findFirst()
              .flatMap(lower -> sized(lower, cluster, direction));
      case Resizing.Never(var why) -> throw fixed(layer, why);
    };
  }

  private static UserException fixed(Layer layer, String why) {
    return new UserException(layer.name() + " " + why + " Nothing was changed.");
  }

  /** The declared size; for a percentage, which counts only at creation, the size on the nodes. */
  private Size now(ClusterFile file, Layer sized) {
    return sized.fixedSize().orElseGet(() -> observedSize(file, sized));
  }

  private Size observedSize(ClusterFile file, Layer sized) {
    try (Session session = invocation.reading(file)) {
      return VolumeSizes.there(sized, session.survey())
          .orElseThrow(
              () ->
                  new UserException(
                      sized.name()
                          + " has a percentage for its size, and no node that answers has it yet. Write"
                          + " a size into the file, and apply. Nothing was changed."));
    }
  }

  /** The size in a sentence, as in {@code pool is declared with 8 GiB}. */
  private static String inWords(Layer sized, Size now) {
    return sized.name() + (sized.fixedSize().isPresent() ? " is declared with " : " has ") + now;
  }

  /** Parses a size argument; {@code more} ends the rule in the error message. */
  static Size parse(String given, String more) {
    return Size.parse(given)
        .orElseThrow(
            () ->
                new UserException(
                    "'"
                        + given
                        + "' is not a size: "
                        + Size.RULE
                        + more
                        + ". Nothing was changed."));
  }

  private Result resize(String verb, ClusterFile file, Layer sized, Size wanted) {
    if (file.values().longForm(sized.name()).isPresent()
        && file.positions()
            .of(sized.name(), "size")
            .equals(file.positions().of(sized.name(), "type"))) {
      throw fixed(sized, "has a size that follows from 'disks': grow one of those.");
    }
    if (file.values().longForm(sized.name()).isPresent()
        && file.positions().isShared(sized.name(), "size")) {
      throw fixed(
          sized,
          "shares its 'size' with another entry, through a YAML alias. Give it its own first.");
    }

    String text =
        SizeEdit.edit(invocation.source().text(), file, sized.name(), wanted.exactText())
            .orElseThrow(
                () ->
                    new UserException(
                        "the size of "
                            + sized.name()
                            + " is not on the line of its key; edit it by hand, then"
                            + " 'cairn apply'. Nothing was changed."));
    if (sized.fixedSize().isEmpty()) {
      invocation.reporter().progress(endOfPercentage(file.cluster(), sized, wanted));
    }
    return new FileChange(
            invocation,
            verb,
            planned -> isKeptLarger(sized, planned),
            "%s has %s already; the file says so now.".formatted(sized.name(), wanted))
        .run(text, command(verb), mode);
  }

  private static String endOfPercentage(Cluster cluster, Layer sized, Size size) {
    String others =
        cluster.lowerLayers(sized).stream()
            .flatMap(group -> cluster.above(group).stream())
            .filter(layer -> !layer.equals(sized) && layer.fixedSize().isEmpty())
            .map(layer -> layer.name().text())
            .collect(Collectors.joining(", "));
    return "In the file, %s gets the size %s instead of its percentage."
            .formatted(sized.name(), size.exactText())
        + (others.isEmpty()
            ? ""
            : " The other percentages then yield less: %s keeps its size, but would be created smaller on a new node. Give it a fixed size too."
                .formatted(others));
  }

  private static boolean isKeptLarger(Layer sized, Planner.Result planned) {
    return planned.findings().stream()
        .filter(finding -> finding.is(Code.LVM_LV_LARGER))
        .anyMatch(finding -> finding.location().isOf(sized.name()));
  }
}

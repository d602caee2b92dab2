package io.cairn.view.diagram;

import io.cairn.view.diagram.Drawing.Box;
import io.cairn.view.diagram.Drawing.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The wrapped text of a diagram box, and the resulting size in pixels.
 *
 * @param lines below the name
 */
record DiagramBoxText(Box box, List<String> lines, double width, double height) {
  /** The font sizes of a name and of all other text. */
  static final double NAME_SIZE = 13;

  static final double TEXT_SIZE = 11.5;

  /** The padding left of the text, beside the stripe, and right of it. */
  static final double LEFT = 14;

  static final double RIGHT = 12;

  /** The distances from the top edge to the name's baseline, and between lines. */
  static final double FIRST_LINE = 20;

  static final double LINE = 16;

  /** The height of the usage bar, with the space above it. */
  static final double BAR = 10;

  private static final double GAP = 18;
  private static final double BELOW = 10;
  private static final double NARROWEST = 196;
  private static final double NARROWEST_DISK = 130;
  private static final double WIDEST = 270;

  /**
   * The box sizes. All disks have one width and all layers another, so that stacks are straight; a
   * layer has the same height on every node, so that replicas align.
   */
  record Sizes(double disk, double layer, Map<String, Double> heights) {
    static Sizes of(List<Box> boxes) {
      double disk = widest(boxes.stream().filter(c -> c.kind() == Kind.DISK), NARROWEST_DISK);
      double layer = widest(boxes.stream().filter(c -> c.kind() != Kind.DISK), NARROWEST);
      Sizes widths = new Sizes(disk, layer, Map.of());
      Map<String, Double> heights = new HashMap<>();
      boxes.forEach(box -> heights.merge(box.id(), widths.of(box).height(), Math::max));
      return new Sizes(disk, layer, heights);
    }

    private static double widest(Stream<Box> boxes, double least) {
      return Math.ceil(boxes.mapToDouble(DiagramBoxText::wanted).reduce(least, Math::max));
    }

    /** The box with its text wrapped to its width. */
    DiagramBoxText of(Box box) {
      double width = box.kind() == Kind.DISK ? disk : layer;
      List<String> lines =
          box.lines().stream()
              .flatMap(line -> TextMetrics.wrap(line, width - LEFT - RIGHT, TEXT_SIZE).stream())
              .toList();
      int rows = lines.size() + (box.difference().isPresent() ? 1 : 0);
      double needed = FIRST_LINE + rows * LINE + (box.fill().isPresent() ? BAR : 0) + BELOW;
      return new DiagramBoxText(
          box, lines, width, Math.max(needed, heights.getOrDefault(box.id(), 0.0)));
    }
  }

  /** The width of the longest line, up to a limit beyond which lines are wrapped. */
  private static double wanted(Box box) {
    double lines =
        box.lines().stream()
            .mapToDouble(line -> LEFT + TextMetrics.width(line, TEXT_SIZE) + RIGHT)
            .reduce(0, Math::max);
    return Math.max(head(box), Math.min(lines, WIDEST));
  }

  /** The width of name, type and role side by side. */
  private static double head(Box box) {
    String role = box.role().text();
    return LEFT
        + typeAt(box)
        + TextMetrics.width(box.type(), TEXT_SIZE)
        + (role.isEmpty() ? 0 : GAP + TextMetrics.width(role, TEXT_SIZE))
        + RIGHT;
  }

  /** The offset of the type from {@link #LEFT}. */
  static double typeAt(Box box) {
    return TextMetrics.width(box.name(), NAME_SIZE) * TextMetrics.BOLD + 8;
  }
}

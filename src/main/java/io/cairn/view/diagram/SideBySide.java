package io.cairn.view.diagram;

import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.view.diagram.Block.Row;
import io.cairn.view.diagram.Canvas.Box;
import io.cairn.view.diagram.Canvas.Stroke;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.Table.Cell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The stacks of a few nodes in columns beside each other, with a line between the boxes that
 * replicate to each other.
 *
 * @param gap columns between two nodes
 * @param column columns of a node
 */
record SideBySide(Stacks stacks, Screen screen, List<NodeName> nodes, int gap, int column) {
  /** A narrower gap between nodes has no space for labels. */
  private static final int NARROWEST_LABELLED_GAP = 16;

  private static final int WIDEST_GAP = 24;
  private static final int NARROWEST_GAP = 4;
  private static final int WIDEST_COLUMN = 60;

  /** The width that fits a layer's name and state on separate lines. */
  private static final int NARROWEST_COLUMN = 24;

  /** The width that fits a layer's name and state on one line. */
  private static final int COMFORTABLE_COLUMN = 28;

  /** The number of nodes that fit on the screen. */
  static int most(Screen screen) {
    return Math.max(1, (screen.width() + NARROWEST_GAP) / (NARROWEST_COLUMN + NARROWEST_GAP));
  }

  /** A layout as wide as the screen allows, with labels on the lines where they fit. */
  static SideBySide of(Stacks stacks, Screen screen, List<NodeName> nodes) {
    int wide = Math.clamp(screen.width() / 4, NARROWEST_LABELLED_GAP, WIDEST_GAP);
    int gap = column(screen, nodes, wide) < COMFORTABLE_COLUMN ? NARROWEST_GAP : wide;
    return new SideBySide(stacks, screen, nodes, gap, column(screen, nodes, gap));
  }

  private static int column(Screen screen, List<NodeName> nodes, int gap) {
    int available = screen.width() - gap * (nodes.size() - 1);
    return Math.min(available / Math.max(1, nodes.size()), WIDEST_COLUMN);
  }

  private boolean isLabelled() {
    return gap >= NARROWEST_LABELLED_GAP;
  }

  private int left(int index) {
    return index * (column + gap);
  }

  private Canvas canvas(int height) {
    return new Canvas(left(nodes.size()) - gap, height);
  }

  /** The names of the nodes, with their node-level notes. */
  List<String> heading() {
    List<List<Cell>> headings = nodes.stream().map(this::heading).toList();
    Canvas canvas = canvas(headings.stream().mapToInt(List::size).max().orElse(0));
    for (int i = 0; i < nodes.size(); i++) {
      int y = 0;
      for (Cell line : headings.get(i)) {
        canvas.write(left(i), y++, line);
      }
    }
    return canvas.lines(screen);
  }

  private List<Cell> heading(NodeName name) {
    Node node = stacks.cluster().node(name);
    List<Cell> lines = new ArrayList<>();
    lines.add(new Cell(Color.STRONG, Prose.keepStart(name.text(), column, screen.glyphs())));
    String replication = node.address().map(address -> ", " + address.shortText()).orElse("");
    lines.addAll(wrapped(Color.NONE, node.ssh().host() + replication));
    lines.addAll(stacks.isSilent(name) ? wrapped(Color.BAD, "does not answer") : List.of());
    stacks.difference(name).ifPresent(text -> lines.addAll(wrapped(Color.CAREFUL, text)));
    return lines;
  }

  private List<Cell> wrapped(Color ink, String text) {
    return Prose.wrapList(text, column).stream().map(line -> new Cell(ink, line)).toList();
  }

  private record Place(LayerName layer, NodeName node) {}

  /** One connected stack of layers on each node; nothing if no node has any. */
  List<String> component(Set<Layer> component) {
    List<List<Block>> byNode = blocks(component);
    if (byNode.stream().allMatch(List::isEmpty)) {
      return List.of();
    }
    int height = byNode.stream().mapToInt(Block::height).max().orElse(0) + 1;
    Canvas canvas = canvas(height);
    Map<Place, Box> linked = new HashMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      NodeName node = nodes.get(i);
      Map<LayerName, Box> links = new HashMap<>();
      draw(canvas, byNode.get(i), new Box(left(i), 0, left(i) + column - 1, height - 1), links);
      links.forEach((layer, box) -> linked.put(new Place(layer, node), box));
    }
    for (Layer layer : component) {
      if (layer instanceof Drbd drbd) {
        link(canvas, drbd, linked);
      }
    }
    return canvas.lines(screen);
  }

  private List<List<Block>> blocks(Set<Layer> component) {
    List<List<Block>> byNode = nodes.stream().map(node -> blocks(component, node)).toList();
    Map<LayerName, Integer> mostRows = new HashMap<>();
    byNode.forEach(blocks -> blocks.forEach(block -> block.count(mostRows)));
    return byNode.stream()
        .map(blocks -> blocks.stream().map(block -> block.evened(mostRows)).toList())
        .toList();
  }

  private List<Block> blocks(Set<Layer> component, NodeName node) {
    return Block.fitted(new Towers(stacks, node).of(component), column);
  }

  /** Whether a labelled line between these nodes already shows the resource's connection. */
  boolean tells(Set<Layer> component, LayerName resource, List<NodeName> ends) {
    return isLabelled()
        && nodes.containsAll(ends)
        && ends.stream()
            .allMatch(
                node -> blocks(component, node).stream().anyMatch(block -> block.links(resource)));
  }

  /** Draws boxes side by side at the bottom of the space, and their upper boxes on top of them. */
  private void draw(Canvas canvas, List<Block> blocks, Box space, Map<LayerName, Box> links) {
    int span = space.right() - space.left();
    for (int i = 0; i < blocks.size(); i++) {
      Block block = blocks.get(i);
      int from = space.left() + span * i / blocks.size();
      int to = space.left() + span * (i + 1) / blocks.size();
      int top = space.bottom() - block.rows().size() - 1;
      Box box = new Box(from, top, to, space.bottom());
      canvas.draw(box, block.stroke());
      rows(canvas, block.rows(), box);
      block.link().ifPresent(layer -> links.put(layer, box));
      draw(canvas, block.above(), new Box(from, space.top(), to, top), links);
    }
  }

  private void rows(Canvas canvas, List<Row> rows, Box box) {
    int available = box.right() - box.left() + 1 - Block.BORDERS;
    int y = box.top() + 1;
    for (Row row : rows) {
      String right = Prose.keepStart(row.right().text(), available, screen.glyphs());
      int taken = row.indent().length() + Prose.length(right) + (right.isEmpty() ? 0 : 1);
      String left = shortened(row.left().text(), Math.max(0, available - taken));
      canvas.write(box.left() + 2 + row.indent().length(), y, new Cell(row.left().ink(), left));
      canvas.write(box.right() - 1 - Prose.length(right), y, new Cell(row.right().ink(), right));
      y++;
    }
  }

  /** Truncates the text. A path keeps its end, where paths differ; other text keeps its start. */
  private String shortened(String text, int width) {
    if (!text.startsWith("/")) {
      return Prose.keepStart(text, width, screen.glyphs());
    }
    // show a name in full if it fits, even without space for the ellipsis before it
    int name = text.lastIndexOf('/');
    String cut = Prose.keepEnd(text, width, screen.glyphs());
    return !cut.contains("/") && text.length() - name - 1 <= width ? text.substring(name + 1) : cut;
  }

  private void link(Canvas canvas, Drbd drbd, Map<Place, Box> linked) {
    for (int i = 0; i + 1 < nodes.size(); i++) {
      Box from = linked.get(new Place(drbd.name(), nodes.get(i)));
      Box to = linked.get(new Place(drbd.name(), nodes.get(i + 1)));
      boolean isLinked = stacks.cluster().replicates(drbd, nodes.get(i), nodes.get(i + 1));
      if (from != null && to != null && isLinked) {
        boolean silent = stacks.isSilent(nodes.get(i)) || stacks.isSilent(nodes.get(i + 1));
        wire(
            canvas, new Box(from.right() + 1, from.top() + 1, to.left() - 1, to.top() + 1), silent);
        if (isLabelled()) {
          labels(
              canvas,
              drbd,
              drbd.options().protocol().between(nodes.get(i), nodes.get(i + 1)),
              from);
        }
      }
    }
  }

  private void wire(Canvas canvas, Box ends, boolean silent) {
    Stroke stroke = silent ? Stroke.DASHED : Stroke.SOLID;
    int bend = ends.right() - 2;
    canvas.horizontal(ends.left(), bend, ends.top(), stroke);
    canvas.horizontal(bend, ends.right(), ends.bottom(), stroke);
    canvas.vertical(
        bend, Math.min(ends.top(), ends.bottom()), Math.max(ends.top(), ends.bottom()), stroke);
    canvas.write(ends.left(), ends.top(), Cell.of(screen.glyphs().of("◄", "<")));
    canvas.write(ends.right(), ends.bottom(), Cell.of(screen.glyphs().of("►", ">")));
  }

  /** The protocol on the line, the network below it, and resync progress above it. */
  private void labels(Canvas canvas, Drbd drbd, DrbdOptions.Protocol protocol, Box from) {
    List<String> texts = new ArrayList<>();
    stacks.sync(drbd).ifPresent(texts::add);
    int y = from.top() + 1 - texts.size();
    texts.add(" protocol " + protocol + " ");
    texts.addAll(stacks.network(drbd));
    for (String text : texts) {
      String shown = Prose.keepStart(text, gap - 2, screen.glyphs());
      int x = from.right() + 1 + (gap - Prose.length(shown)) / 2;
      canvas.write(x, y++, Cell.of(shown));
    }
  }
}

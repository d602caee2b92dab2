package io.cairn.view.diagram;

import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Selection;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Status;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.Table;
import io.cairn.view.terminal.Table.Cell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text diagram of a cluster's stacks: a column per node, disks at the bottom, containers on
 * top, and a line between replicas. Active layers have a solid border, standby ones a dashed
 * border. Nodes that do not fit beside the others are drawn below them.
 */
public final class DiagramText {
  private final Selection selection;
  private final Stacks stacks;
  private final Screen screen;
  private final List<NodeName> nodes;

  private DiagramText(
      Cluster cluster, Selection selection, Optional<LiveState> live, Screen screen) {
    this.selection = selection;
    this.stacks = new Stacks(cluster, live, screen.glyphs());
    this.screen = screen;
    this.nodes = cluster.nodes().keySet().stream().filter(selection::covers).toList();
  }

  /** The declared state, with each resource active on its preferred node. */
  public static String of(Cluster cluster, Screen screen) {
    return of(cluster, Selection.ALL, screen);
  }

  /**
   * The declared state of the selected nodes, and of every stack that contains a selected layer.
   */
  public static String of(Cluster cluster, Selection selection, Screen screen) {
    return new DiagramText(cluster, selection, Optional.empty(), screen).text();
  }

  /** The live state, as far as the status covers it, with its differences from the file. */
  public static String of(LiveState live, Screen screen) {
    Status status = live.status();
    return new DiagramText(status.cluster(), status.selection(), Optional.of(live), screen).text();
  }

  private String text() {
    List<Set<Layer>> shown =
        stacks.components().stream()
            .filter(component -> component.stream().anyMatch(l -> selection.covers(l.name())))
            .toList();
    List<SideBySide> rows =
        rows().stream().map(beside -> SideBySide.of(stacks, screen, beside)).toList();
    List<String> lines = new ArrayList<>();
    for (SideBySide row : rows) {
      lines.addAll(lines.isEmpty() ? List.of() : List.of(""));
      lines.addAll(row.heading());
      shown.forEach(component -> lines.addAll(row.component(component)));
    }
    lines.addAll(connections(shown, rows));
    stacks.legend().stream()
        .flatMap(sentence -> Prose.wrap(sentence, screen.width()).stream())
        .forEach(line -> lines.add(screen.paint(Color.FAINT, line)));
    return String.join("\n", lines) + "\n";
  }

  /**
   * The nodes in rows that fit the screen, split between nodes that share no resource if possible.
   */
  private List<List<NodeName>> rows() {
    List<List<NodeName>> rows = new ArrayList<>();
    int from = 0;
    while (from < nodes.size()) {
      int most = Math.min(from + SideBySide.most(screen), nodes.size());
      int to = most;
      while (to > from + 1 && to < nodes.size() && isJoined(nodes.get(to - 1), nodes.get(to))) {
        to--;
      }
      // all are connected, so take as many as fit
      to = to < nodes.size() && isJoined(nodes.get(to - 1), nodes.get(to)) ? most : to;
      rows.add(nodes.subList(from, to));
      from = to;
    }
    return rows;
  }

  private boolean isJoined(NodeName one, NodeName other) {
    return resources(stacks.cluster().layers().values())
        .anyMatch(drbd -> stacks.cluster().replicates(drbd, one, other));
  }

  private static Stream<Drbd> resources(Collection<Layer> layers) {
    return layers.stream().filter(Drbd.class::isInstance).map(Drbd.class::cast);
  }

  /** The replication links that no drawn line shows. */
  private List<String> connections(List<Set<Layer>> shown, List<SideBySide> drawn) {
    List<List<Cell>> rows = new ArrayList<>();
    for (Set<Layer> component : shown) {
      for (Drbd drbd : resources(component).toList()) {
        List<NodeName> ends =
            nodes.stream().filter(stacks.cluster().nodesOf(drbd)::contains).toList();
        if (drawn.stream().noneMatch(row -> row.tells(component, drbd.name(), ends))) {
          rows.addAll(connections(drbd, ends));
        }
      }
    }
    Table table = new Table(rows);
    return table.width() <= screen.width()
        ? table.lines(screen)
        : rows.stream()
            .map(row -> row.stream().map(Cell::text).collect(Collectors.joining(" ")))
            .flatMap(text -> Prose.wrapList(text, screen.width()).stream())
            .toList();
  }

  private List<List<Cell>> connections(Drbd drbd, List<NodeName> ends) {
    List<List<Cell>> rows = new ArrayList<>();
    for (int i = 0; i < ends.size(); i++) {
      for (NodeName other : ends.subList(i + 1, ends.size())) {
        if (stacks.cluster().replicates(drbd, ends.get(i), other)) {
          rows.add(connection(drbd, ends.get(i), other));
        }
      }
    }
    return rows;
  }

  private List<Cell> connection(Drbd drbd, NodeName one, NodeName other) {
    String protocol = "protocol " + drbd.options().protocol().between(one, other);
    return List.of(
        new Cell(Color.STRONG, drbd.name().text()),
        Cell.of(one + screen.glyphs().of(" ◄► ", " <> ") + other),
        Cell.of(
            Stream.of(
                    Stream.of(protocol),
                    stacks.network(drbd).stream().limit(1),
                    stacks.sync(drbd).stream())
                .flatMap(words -> words)
                .collect(Collectors.joining(", "))));
  }
}

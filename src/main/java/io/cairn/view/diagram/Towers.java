package io.cairn.view.diagram;

import io.cairn.contract.LayerState;
import io.cairn.graph.Below;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.view.LayerWords;
import io.cairn.view.diagram.Block.Row;
import io.cairn.view.diagram.Canvas.Stroke;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Table.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The boxes of one stack on one node. A layer over one device is drawn on that device's box; a
 * layer over several is drawn on one box that lists them, with everything below them.
 */
record Towers(Stacks stacks, NodeName node) {

  /**
   * The stack's blocks, side by side and bottom up; a shared lower layer is repeated below each.
   */
  List<Block> of(Set<Layer> component) {
    List<Layer> here =
        component.stream()
            .filter(layer -> stacks.cluster().nodesOf(layer).contains(node))
            .sorted(Comparator.comparing(stacks.cluster().bottomUp()::indexOf))
            .toList();
    Set<Below.Backing> joined = new HashSet<>();
    here.stream().map(this::below).filter(all -> all.size() > 1).forEach(all -> add(all, joined));
    Map<List<Below.Backing>, List<Layer>> feet = new LinkedHashMap<>();
    for (Layer layer : here) {
      List<Below.Backing> below = below(layer);
      boolean isLowest =
          below.size() != 1
              || below.getFirst() instanceof Below.OnDisk
              || isRemote(below.getFirst())
              || joined.containsAll(below);
      if (isLowest && !joined.contains(new Below.OnLayer(layer.name()))) {
        feet.computeIfAbsent(below, _ -> new ArrayList<>()).add(layer);
      }
    }
    return feet.entrySet().stream()
        .map(
            foot ->
                new Block(
                    Optional.empty(),
                    Stroke.SOLID,
                    foot.getKey().isEmpty()
                        ? List.of(
                            new Row(
                                new Cell(
                                    Color.FAINT,
                                    LayerWords.withoutBacking(foot.getValue().getFirst())),
                                new Cell(Color.FAINT, "")))
                        : foot.getKey().stream()
                            .flatMap(backing -> listed(backing, "").stream())
                            .toList(),
                    foot.getValue().stream().map(layer -> block(layer, joined)).toList()))
        .toList();
  }

  /** A GlusterFS volume, seen from a client without a brick. */
  private boolean isRemote(Below.Backing backing) {
    return backing instanceof Below.OnLayer(var name)
        && !stacks.cluster().nodesOf(stacks.cluster().layer(name)).contains(node);
  }

  private List<Below.Backing> below(Layer layer) {
    return stacks.cluster().allBelow(layer, node);
  }

  private void add(List<Below.Backing> backings, Set<Below.Backing> to) {
    for (Below.Backing backing : backings) {
      to.add(backing);
      if (backing instanceof Below.OnLayer(var name) && !isRemote(backing)) {
        add(below(stacks.cluster().layer(name)), to);
      }
    }
  }

  /** The rows of a layer or disk, followed by those of its backing devices. */
  private List<Row> listed(Below.Backing backing, String indent) {
    return switch (backing) {
      case Below.OnDisk(var path) -> List.of(disk(path).indented(indent));
      case Below.OnLayer(var name) when isRemote(backing) ->
          List.of(
              new Row(new Cell(Color.FAINT, name.text()), new Cell(Color.FAINT, "remote"))
                  .indented(indent));
      case Below.OnLayer(var name) -> {
        Layer layer = stacks.cluster().layer(name);
        List<Row> rows = new ArrayList<>();
        rows(layer).forEach(row -> rows.add(row.indented(indent)));
        below(layer).forEach(lower -> rows.addAll(listed(lower, indent + "  ")));
        yield rows;
      }
    };
  }

  private Row disk(DevicePath path) {
    String size =
        stacks
            .live()
            .flatMap(seen -> seen.status().observed().facts(node))
            .flatMap(facts -> facts.blocks().at(path))
            .map(device -> device.size().toString())
            .orElse("");
    return new Row(new Cell(Color.FAINT, path.text()), new Cell(Color.FAINT, size));
  }

  private Block block(Layer layer, Set<Below.Backing> joined) {
    List<Block> above =
        stacks.cluster().above(layer).stream()
            .filter(upper -> stacks.cluster().nodesOf(upper).contains(node))
            .filter(upper -> below(upper).equals(List.of(new Below.OnLayer(layer.name()))))
            .filter(upper -> !joined.contains(new Below.OnLayer(upper.name())))
            .map(upper -> block(upper, joined))
            .toList();
    boolean solid = layer instanceof Drbd || stacks.isInUse(layer, node);
    return new Block(
        layer instanceof Drbd ? Optional.of(layer.name()) : Optional.empty(),
        solid ? Stroke.SOLID : Stroke.DASHED,
        rows(layer),
        above);
  }

  private List<Row> rows(Layer layer) {
    Cell name = new Cell(Color.STRONG, layer.name() + "  " + layer.typeName());
    Row head = new Row(name, stacks.role(layer, node));
    Optional<LayerState> state = stacks.state(layer.name(), node);
    String detail = state.map(LayerState::detail).orElse("");
    if (layer instanceof Drbd) {
      return stacks.live().isPresent()
          ? with(stacks.difference(layer, node), head, new Row(Cell.of(detail), Cell.of("")))
          : List.of(head);
    }
    String facts = String.join(", ", LayerWords.facts(layer, stacks.size(layer, node)));
    // the state of a cached volume already includes its size and the cache's effectiveness
    String told =
        LayerWords.cache(layer)
            .map(cache -> detail.isEmpty() ? facts + ", " + cache : detail)
            .orElse(facts);
    String fill =
        state.flatMap(LayerState::fill).map(full -> full.percent() + " % full").orElse("");
    return told.isEmpty() && fill.isEmpty()
        ? with(stacks.difference(layer, node), head)
        : with(stacks.difference(layer, node), head, new Row(Cell.of(told), Cell.of(fill)));
  }

  private static List<Row> with(Optional<String> difference, Row... rows) {
    List<Row> all = new ArrayList<>(List.of(rows));
    difference.ifPresent(text -> all.add(new Row(new Cell(Color.CAREFUL, text), Cell.of(""))));
    return all;
  }
}

package io.cairn.view.diagram;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.plan.Selection;
import io.cairn.view.LayerWords;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Verdict;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Glyphs;
import io.cairn.view.terminal.Table.Cell;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of the SVG diagram before layout: a panel per node, a box per disk and layer, links
 * from lower to upper layers, and wires between replicas.
 *
 * @param about the picture in one sentence
 */
record Drawing(
    String name, String about, List<Panel> panels, List<Wire> wires, List<String> legend) {
  Drawing {
    panels = List.copyOf(panels);
    wires = List.copyOf(wires);
    legend = List.copyOf(legend);
  }

  /**
   * A node.
   *
   * @param place its addresses
   * @param notes its problems
   */
  record Panel(NodeName node, String place, List<Cell> notes, List<Box> boxes, List<Link> links) {
    Panel {
      notes = List.copyOf(notes);
      boxes = List.copyOf(boxes);
      links = List.copyOf(links);
    }
  }

  /**
   * A disk or a layer on a node.
   *
   * @param id unique on the node
   * @param health its live state; empty for the declared state, and for a disk that is present
   * @param role as in {@code ● primary}
   * @param lines further details
   * @param fill its usage in percent
   * @param difference its pending steps
   */
  record Box(
      String id,
      Kind kind,
      Use use,
      String name,
      String type,
      Optional<Health> health,
      Cell role,
      List<String> lines,
      Optional<Integer> fill,
      Optional<String> difference) {
    Box {
      lines = List.copyOf(lines);
    }

    /** The box's description in one line. */
    String description() {
      return Stream.of(
              Stream.of(name + " (" + type + ")", role.text()), lines.stream(), difference.stream())
          .flatMap(text -> text)
          .filter(text -> !text.isEmpty())
          .collect(Collectors.joining(", "));
    }
  }

  /** The category of a box, shown by a coloured stripe. */
  enum Kind {
    DISK,
    BLOCK,
    REPLICA,
    FILES,
    CONTAINER
  }

  /** The state of a layer on a node: active or not. */
  enum Use {
    IN_USE,
    STANDBY
  }

  /** An edge from a lower to an upper layer, by the ids of boxes in one panel. */
  record Link(String lower, String upper) {}

  /** An edge between the replicas of a resource on two nodes. */
  record Wire(LayerName layer, NodeName from, NodeName to, List<String> labels, Use use) {
    Wire {
      labels = List.copyOf(labels);
    }
  }

  /** The drawing of the selection, in its declared or live state. */
  static Drawing of(Cluster cluster, Selection selection, Optional<LiveState> live) {
    Stacks stacks = new Stacks(cluster, live, Glyphs.UNICODE);
    Set<Layer> shown = new LinkedHashSet<>();
    stacks.components().stream()
        .filter(component -> component.stream().anyMatch(l -> selection.covers(l.name())))
        .forEach(shown::addAll);
    List<NodeName> nodes = cluster.nodes().keySet().stream().filter(selection::covers).toList();
    Painter painter = new Painter(stacks, shown, nodes);
    return new Drawing(
        cluster.name().text(),
        live.map(seen -> Verdict.of(seen.status()).text().replaceFirst("^[^:]*: ", ""))
            .orElse("as declared in the cluster file; no node was queried"),
        nodes.stream().map(painter::panel).toList(),
        painter.wires(),
        stacks.legend());
  }

  Drawing withoutEmptyPanels() {
    return new Drawing(
        name,
        about,
        panels.stream().filter(panel -> !panel.boxes().isEmpty()).toList(),
        wires,
        legend);
  }

  /** The builder of panels, boxes and wires. */
  private record Painter(Stacks stacks, Set<Layer> shown, List<NodeName> nodes) {

    Panel panel(NodeName name) {
      Node node = stacks.cluster().node(name);
      String replication = node.address().map(address -> ", " + address.shortText()).orElse("");
      List<Cell> notes = new ArrayList<>();
      if (stacks.isSilent(name)) {
        notes.add(new Cell(Color.BAD, "✖ does not answer"));
      }
      stacks.difference(name).ifPresent(text -> notes.add(new Cell(Color.CAREFUL, text)));
      List<Layer> here =
          stacks.cluster().layers().values().stream()
              .filter(layer -> shown.contains(layer))
              .filter(layer -> stacks.cluster().nodesOf(layer).contains(name))
              .toList();
      List<Box> boxes = new ArrayList<>();
      List<Link> links = new ArrayList<>();
      for (Layer layer : here) {
        boxes.add(box(layer, name));
        for (Below.Backing backing : stacks.cluster().occupied(layer, name)) {
          // a GlusterFS client need not have a brick
          if (!(backing instanceof Below.OnLayer(var lower))
              || here.contains(stacks.cluster().layer(lower))) {
            links.add(new Link(backing.text(), layer.name().text()));
          }
        }
      }
      stacks
          .cluster()
          .disksOf(name)
          .forEach(
              (path, layers) -> {
                if (layers.stream().anyMatch(here::contains)) {
                  boxes.add(disk(path, name));
                }
              });
      return new Panel(name, node.ssh().host() + replication, notes, boxes, links);
    }

    private Box disk(DevicePath path, NodeName node) {
      int slash = path.text().lastIndexOf('/');
      Optional<BlockDevices.Device> device =
          stacks
              .live()
              .flatMap(live -> live.status().observed().facts(node))
              .flatMap(facts -> facts.blocks().at(path));
      boolean missing = stacks.live().isPresent() && !stacks.isSilent(node) && device.isEmpty();
      return new Box(
          path.text(),
          Kind.DISK,
          Use.IN_USE,
          path.text().substring(slash + 1),
          "disk",
          missing ? Optional.of(Health.FAILED) : Optional.empty(),
          missing ? new Cell(Color.BAD, "✖ missing") : Cell.of(""),
          List.of(
              Stream.concat(
                      Stream.of(path.text().substring(0, slash)),
                      device.stream().map(found -> found.size().toString()))
                  .collect(Collectors.joining(", "))),
          Optional.empty(),
          Optional.empty());
    }

    private Box box(Layer layer, NodeName node) {
      Optional<LayerState> state = stacks.state(layer.name(), node);
      return new Box(
          layer.name().text(),
          kind(layer),
          stacks.isInUse(layer, node) ? Use.IN_USE : Use.STANDBY,
          layer.name().text(),
          layer.typeName(),
          stacks.live().map(_ -> state.map(LayerState::health).orElse(Health.UNKNOWN)),
          stacks.role(layer, node),
          lines(layer, node, state),
          state.flatMap(LayerState::fill).map(LayerState.Fill::percent),
          stacks.difference(layer, node));
    }

    private List<String> lines(Layer layer, NodeName node, Optional<LayerState> state) {
      List<String> facts = LayerWords.facts(layer, stacks.size(layer, node));
      String detail = state.map(LayerState::detail).orElse("");
      List<String> lines = new ArrayList<>();
      lines.add(detail.isEmpty() ? String.join(", ", facts) : detail);
      lines.addAll(stacks.live().isPresent() ? List.of() : LayerWords.more(layer));
      state
          .flatMap(LayerState::sync)
          .ifPresent(sync -> lines.add(sync.what() + ": " + Verdict.amounts(sync)));
      state
          .flatMap(LayerState::fill)
          .ifPresent(fill -> lines.add(fill.percent() + " % of " + fill.total() + " full"));
      return lines.stream().filter(line -> !line.isEmpty()).toList();
    }

    private static Kind kind(Layer layer) {
      return switch (layer) {
        case Partition _, Raid _, Luks _, ExistingLayer _, LvmLayer _ -> Kind.BLOCK;
        case Drbd _ -> Kind.REPLICA;
        case FileSystem _ -> Kind.FILES;
        case TopLayer _ -> Kind.CONTAINER;
      };
    }

    List<Wire> wires() {
      List<Wire> wires = new ArrayList<>();
      for (Layer layer : shown) {
        if (layer instanceof Drbd drbd) {
          List<NodeName> ends =
              nodes.stream().filter(stacks.cluster().nodesOf(drbd)::contains).toList();
          for (int i = 0; i < ends.size(); i++) {
            for (NodeName to : ends.subList(i + 1, ends.size())) {
              if (stacks.cluster().replicates(drbd, ends.get(i), to)) {
                wires.add(wire(drbd, ends.get(i), to));
              }
            }
          }
        }
      }
      return wires;
    }

    private Wire wire(Drbd drbd, NodeName from, NodeName to) {
      List<String> labels = new ArrayList<>();
      labels.add(drbd.name() + ": protocol " + drbd.options().protocol().between(from, to));
      stacks.network(drbd).stream().limit(1).forEach(labels::add);
      boolean broken =
          Stream.of(from, to)
              .anyMatch(
                  end ->
                      stacks.isSilent(end)
                          || stacks
                              .state(drbd.name(), end)
                              .flatMap(LayerState::replica)
                              .filter(replica -> !replica.isConnected())
                              .isPresent());
      return new Wire(drbd.name(), from, to, labels, broken ? Use.STANDBY : Use.IN_USE);
    }
  }
}

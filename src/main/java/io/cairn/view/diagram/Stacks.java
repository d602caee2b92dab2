package io.cairn.view.diagram;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.KnownSizes;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Mobility;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Network;
import io.cairn.graph.unit.Size;
import io.cairn.view.status.Differences;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.StatusText;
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
 * The stacks of a cluster, as input for diagrams.
 *
 * @param live the live state; without it the diagram shows the declared state
 */
public record Stacks(Cluster cluster, Optional<LiveState> live, Glyphs glyphs) {
  /** The connected stacks of layers, each bottom up. */
  List<Set<Layer>> components() {
    List<Set<Layer>> components = new ArrayList<>();
    for (Layer layer : cluster.bottomUp()) {
      Set<Layer> joined = new LinkedHashSet<>();
      for (Set<Layer> component : List.copyOf(components)) {
        if (cluster.neededLayers(layer).stream().anyMatch(component::contains)) {
          joined.addAll(component);
          components.remove(component);
        }
      }
      joined.add(layer);
      components.add(joined);
    }
    return components;
  }

  /** The pending steps, as in {@code + 3 to create}; empty if there are none. */
  Optional<String> difference(Layer layer, NodeName node) {
    return live.flatMap(seen -> seen.differences().of(layer.name(), node));
  }

  /** The pending steps for the node's own settings: packages, network, time. */
  Optional<String> difference(NodeName node) {
    return live.flatMap(seen -> seen.differences().of(node)).map(text -> "node: " + text);
  }

  /** Whether the survey found the node unreachable. */
  boolean isSilent(NodeName node) {
    return live.filter(
            seen -> seen.status().observed().nodes().get(node) instanceof NodeSurvey.Unreachable)
        .isPresent();
  }

  /** The layer's size on that node: measured if available, otherwise derived from the file. */
  public Optional<Size> size(Layer layer, NodeName node) {
    return switch (layer) {
      // both can grow, and report their current size with their usage
      case VolumeGroup _, ThinPool _ ->
          state(layer.name(), node)
              .flatMap(LayerState::fill)
              .map(LayerState.Fill::total)
              .or(() -> known(layer, node));
      case FileSystem _, TopLayer _ -> Optional.empty();
      case Partition _, Raid _, Luks _, ExistingLayer _, Volume _, Drbd _ -> known(layer, node);
    };
  }

  private Optional<Size> known(Layer layer, NodeName node) {
    return live.isPresent()
        ? live.flatMap(seen -> seen.size(layer.name(), node))
        : KnownSizes.declared(cluster, node).of(layer.name());
  }

  /** The layer's health and role on that node; without live state, its declared role. */
  Cell role(Layer layer, NodeName node) {
    if (live.isPresent()) {
      Optional<LayerState> state = state(layer.name(), node);
      Health health = state.map(LayerState::health).orElse(Health.UNKNOWN);
      String role = state.map(LayerState::role).orElse("");
      return new Cell(StatusText.ink(health), (glyphs.mark(health) + " " + role).strip());
    }
    if (cluster.mobility(layer).resource().isEmpty()) {
      return Cell.of("");
    }
    return Cell.of(isInUse(layer, node) ? glyphs.of("● ", "* ") + "active" : "standby");
  }

  /** Whether the layer is active on that node; without live state, the preferred node counts. */
  public boolean isInUse(Layer layer, NodeName node) {
    if (live.isPresent()) {
      return state(layer.name(), node).filter(LayerState::isInUse).isPresent();
    }
    return switch (cluster.mobility(layer)) {
      case Mobility.Fixed _, Mobility.Shared _ -> true;
      case Mobility.MovesWith(var base) ->
          base.prefer().orElseGet(() -> cluster.nodesOf(base).getFirst()).equals(node);
    };
  }

  public Optional<LayerState> state(LayerName layer, NodeName node) {
    return live.flatMap(seen -> seen.status().state(layer, node));
  }

  /** The legend of the diagram's symbols. */
  List<String> legend() {
    List<String> lines = new ArrayList<>(List.of("solid: active; dashed: standby"));
    live.map(LiveState::differences)
        .ifPresent(
            differences -> {
              if (differences.known() == Differences.Knowledge.REFUSED) {
                lines.add(
                    "Differences from the cluster file are unknown, because an error prevents planning: see 'cairn plan'");
              } else if (!differences.isEmpty()) {
                lines.add("+ ~ - pending steps on a node: 'cairn plan' shows them");
              }
            });
    return lines;
  }

  /** The replication network of a resource, with its interface and subnet. */
  List<String> network(Drbd drbd) {
    return cluster.networks().values().stream()
        .filter(candidate -> carries(candidate, drbd))
        .limit(1)
        .flatMap(
            network ->
                Stream.of(network.name() + " " + nics(network, drbd), network.subnet().shortText()))
        .toList();
  }

  private String nics(Network network, Drbd drbd) {
    return cluster.nodesOf(drbd).stream()
        .filter(network::isOn)
        .map(node -> network.linkOn(node).text())
        .distinct()
        .collect(Collectors.joining("/"));
  }

  /** The resync progress; empty if no resync is running. */
  Optional<String> sync(Drbd drbd) {
    return cluster.nodesOf(drbd).stream()
        .flatMap(node -> state(drbd.name(), node).flatMap(LayerState::sync).stream())
        .map(s -> s.percent() + " %" + s.rate().map(rate -> ", " + rate + "/s").orElse(""))
        .findFirst();
  }

  private boolean carries(Network network, Drbd drbd) {
    return drbd.network()
        .map(network.name()::equals)
        .orElseGet(
            () ->
                cluster.nodesOf(drbd).stream()
                    .allMatch(
                        node ->
                            cluster
                                .node(node)
                                .address()
                                .filter(network.subnet()::contains)
                                .isPresent()));
  }
}

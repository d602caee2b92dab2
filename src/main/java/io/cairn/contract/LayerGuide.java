package io.cairn.contract;

import io.cairn.contract.fact.DeviceNames;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The description of one layer for the user: shown by {@code explain}, and when a command refuses
 * to change the layer.
 */
public interface LayerGuide {
  /** Sentences that give the layer's size on one node, with the arithmetic. */
  List<String> size(LayerSizes measure);

  /** Sentences on the failures that the layer tolerates, and on how it fails. */
  List<String> failure();

  /** Read-only commands that inspect the layer on a node. */
  default List<Use> looking() {
    return List.of();
  }

  /** The way to grow the layer. */
  default Resizing growing() {
    return new Resizing.Below();
  }

  /** The way to shrink the layer. */
  default Resizing shrinking() {
    return new Resizing.Below();
  }

  /** The reason why the layer cannot be renamed; empty if it can. */
  Optional<KeptName> keptName(LayerName wanted);

  /**
   * A command.
   *
   * @param does completes "it ..."
   */
  record Use(String command, String does) {
    /** The command with the layer's device appended, whose path can differ between nodes. */
    public static List<Use> ofDevice(String command, String does, Layer layer, Cluster cluster) {
      Map<DevicePath, List<NodeName>> nodes = new LinkedHashMap<>();
      for (NodeName node : cluster.nodesOf(layer)) {
        DeviceNames.of(layer, node, cluster)
            .ifPresent(path -> nodes.computeIfAbsent(path, _ -> new ArrayList<>()).add(node));
      }
      List<Use> uses = new ArrayList<>();
      nodes.forEach(
          (path, on) ->
              uses.add(
                  new Use(
                      command + path,
                      nodes.size() == 1
                          ? does
                          : does
                              + ", on "
                              + on.stream()
                                  .map(NodeName::text)
                                  .collect(Collectors.joining(", ")))));
      return List.copyOf(uses);
    }
  }

  /**
   * The reason why a layer cannot be renamed.
   *
   * @param why completes the layer's name to a sentence, without the full stop
   * @param byHand the manual procedure with the same result
   */
  record KeptName(String why, String byHand) {
    /** For a layer without data, which another can simply replace. */
    public static final KeptName WITHOUT_DATA =
        new KeptName(
            "has no data of its own",
            "destroy the layer under its old name, then rename it in the file");

    /** For a layer that is identified by its name, and whose data the user can copy. */
    public KeptName(String why) {
      this(why, "declare a new layer, copy the data to it, and destroy the old layer");
    }
  }
}

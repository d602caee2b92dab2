package io.cairn.contract.fact;

import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;

/**
 * The volumes of a node that the file renames, and that may still have their former name there
 * (decision 0019). The node's facts are read as if the volumes already had the new name, so every
 * engine plans for the state after the one step that renames them.
 */
public record PreviousNames(List<Rename> all) {
  /** No volume is renamed. */
  public static final PreviousNames NONE = new PreviousNames(List.of());

  public PreviousNames {
    all = List.copyOf(all);
  }

  /** A volume of that group, with its former and its declared name. */
  public record Rename(LayerName group, LayerName was, LayerName name) {
    /** The volume's device path under the former name. */
    public DevicePath from() {
      return DeviceNames.mapped(group, was);
    }

    /** The volume's device path after the rename. */
    public DevicePath to() {
      return DeviceNames.mapped(group, name);
    }

    /** The new name of another volume whose name is derived from this one. */
    public String follow(String other, String between) {
      return other.startsWith(was + between) ? name + other.substring(was.text().length()) : other;
    }
  }

  /** The renames that are declared for the node. */
  public static PreviousNames on(NodeName node, Cluster cluster) {
    List<Rename> all = new ArrayList<>();
    for (Layer layer : cluster.bottomUpOn(node)) {
      layer
          .was()
          .flatMap(
              was ->
                  DeviceNames.group(layer, node, cluster)
                      .map(group -> new Rename(group, was, layer.name())))
          .ifPresent(all::add);
    }
    return all.isEmpty() ? NONE : new PreviousNames(all);
  }
}

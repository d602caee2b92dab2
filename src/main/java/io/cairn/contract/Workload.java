package io.cairn.contract;

import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** An engine for containers, VMs or services: layers whose data is snapshotted and backed up. */
public interface Workload extends LayerEngine {
  /** The layer to snapshot for this one: itself or its backing layer; empty without data. */
  Optional<Layer> snapshotSource(Layer layer, Cluster cluster);

  /** The absolute path of the layer's own files in its file system; empty where it has none. */
  default Optional<String> files(Layer layer, Context context) {
    return Optional.empty();
  }

  /** Shell that runs the command in the layer's own environment; empty where that is the node. */
  default Optional<String> inside(Layer layer, String command) {
    return Optional.empty();
  }

  /**
   * The reason why the layer's data cannot be replaced now, even with the layer stopped meanwhile;
   * a sentence.
   */
  default Optional<String> restoreObstacle(Layer layer, Context context) {
    return Optional.empty();
  }

  /**
   * The reason why the layer's files cannot be moved aside for restored ones now, even with the
   * layer stopped meanwhile; sentences that end with the remedy.
   */
  default Optional<String> swapObstacle(Layer layer, Context context) {
    return Optional.empty();
  }

  /**
   * Shell for a restore test: starts the layer from its restored data, without a network, checks it
   * and stops it. Empty where the layer cannot be tested so.
   *
   * @param copy shell for the root directory of the restored data, or for its image file
   */
  Optional<String> restoreCheck(Layer layer, String copy, Context context);

  /**
   * The commands for a rehearsal on that standby. Empty where the layer cannot be rehearsed.
   *
   * @param copy shell for the root directory of the mounted snapshot, or for its device
   */
  default Optional<RehearsalCommands> rehearsal(
      Layer layer, String copy, NodeName node, Context context) {
    return Optional.empty();
  }
}

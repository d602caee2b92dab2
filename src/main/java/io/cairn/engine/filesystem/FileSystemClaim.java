package io.cairn.engine.filesystem;

import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;

/**
 * The proof that a file system directly on an existing device is Cairn's. Its label is not enough,
 * because administrators label theirs {@code home} or {@code data} too. So Cairn's mount unit is
 * written before the file system, and removed after it.
 */
record FileSystemClaim(FileSystem layer, NodeName node, Cluster cluster) {
  private boolean isNeeded() {
    return cluster.below(layer, node) instanceof Below.OnLayer(var lower)
        && cluster.layer(lower).isExisting();
  }

  /** Whether anything on the device is the administrator's, whatever its label. */
  boolean isMissing(NodeFacts facts) {
    return isNeeded()
        && facts.file(FileSystemEngine.unitPath(layer)).found().filter(this::isClaim).isEmpty();
  }

  /** A unit from before {@code over} was changed says nothing about this device. */
  private boolean isClaim(String unit) {
    return unit.contains(ManagedFile.HEADER)
        && cluster.below(layer, node) instanceof Below.OnLayer(var lower)
        && DeviceNames.of(cluster.layer(lower), node, cluster)
            .filter(device -> unit.lines().anyMatch(("What=" + device)::equals))
            .isPresent();
  }

  /** The conditions that the mount unit is written; none where the label is proof enough. */
  Condition[] written() {
    return conditions(LayerCondition.CLAIMED);
  }

  /** The conditions that the mount unit may be removed; none where the label is proof enough. */
  Condition[] released() {
    return conditions(LayerCondition.WIPED);
  }

  private Condition[] conditions(LayerCondition state) {
    return isNeeded() ? new Condition[] {state.of(layer.name(), node)} : new Condition[0];
  }
}

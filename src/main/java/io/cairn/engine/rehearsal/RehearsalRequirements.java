package io.cairn.engine.rehearsal;

import io.cairn.graph.Application;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Mobility;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.Timed;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.List;
import java.util.Optional;

/** The layers that a workload needs below it for a rehearsal; decision 0042 has the reasons. */
record RehearsalRequirements(Timed layer, Cluster cluster) {
  /** The first requirement that is not met. */
  Optional<String> unmet() {
    boolean isOnDevice = layer instanceof VirtualMachine && fileSystems().isEmpty();
    if (!isOnDevice && !hasPlainFileSystem()) {
      return Optional.of("one file system, ext4 or XFS, directly below the layer");
    }
    if (cluster.downFrom(layer).stream()
        .anyMatch(lower -> lower instanceof Application && !lower.equals(layer))) {
      return Optional.of("a layer that is over no service");
    }
    Layer data = isOnDevice ? layer : fileSystems().getFirst();
    if (!(cluster.lowerLayers(data).stream().findFirst().orElse(layer) instanceof Drbd resource)
        || !isPlainPair(resource)) {
      return Optional.of(
          (isOnDevice ? "a VM" : "a file system")
              + " directly over a DRBD resource of its own, with two nodes");
    }
    return cluster.nodesOf(resource).stream().allMatch(node -> hasVolume(resource, node))
        ? Optional.empty()
        : Optional.of("a 'thin' volume below DRBD, or an 'lv' without 'cache' and 'on'");
  }

  List<FileSystem> fileSystems() {
    return cluster.lowerLayers(layer).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .toList();
  }

  private boolean hasPlainFileSystem() {
    return fileSystems().size() == 1
        && List.of(FileSystemFormat.EXT4, FileSystemFormat.XFS)
            .contains(fileSystems().getFirst().format());
  }

  private boolean isPlainPair(Drbd resource) {
    return cluster.nodesOf(resource).size() == 2
        && !resource.isShared()
        && !cluster.groupOf(resource).hasSeveral();
  }

  private boolean hasVolume(Drbd resource, NodeName node) {
    if (!(cluster.below(resource, node) instanceof Below.OnLayer(var name))) {
      return false;
    }
    Layer volume = cluster.layer(name);
    return cluster.mobility(volume) instanceof Mobility.Fixed
        && (volume instanceof ThinVolume
            || (volume instanceof LogicalVolume thick
                && thick.cache().isEmpty()
                && thick.on().isEmpty()));
  }
}

package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.List;

/**
 * A local file system, mounted where the layer below is active.
 *
 * @param mount absolute path of the mount point
 * @param options mount options beyond the defaults
 */
public record FileSystem(
    LayerName name,
    Below over,
    List<NodeName> declaredNodes,
    FileSystemFormat format,
    String mount,
    List<String> options,
    List<SnapshotSchedule> snapshots)
    implements Layer {
  public FileSystem {
    declaredNodes = List.copyOf(declaredNodes);
    options = List.copyOf(options);
    snapshots = List.copyOf(snapshots);
  }

  @Override
  public String type() {
    return format.word();
  }
}

package io.cairn.engine.drbd.command;

import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Neighbors;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.Volume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import java.util.Collection;
import java.util.Optional;

/**
 * The snapshots that keep a replica's last consistent state during a resync, and their handlers
 * (drbd.conf-8.4(5), {@code before-resync-target}, {@code after-resync-target}).
 */
public record ResyncSnapshots(Drbd resource, Cluster cluster) {

  /** The kind of volume to snapshot, as passed to {@link ResyncScript}. */
  private enum Kind {
    THIN,
    ANY;

    String word() {
      return this == THIN ? "thin" : "any";
    }
  }

  /**
   * The handler lines for the file that these nodes read; empty if none takes snapshots. A failing
   * or missing script must not return a status that makes DRBD drop the connection.
   */
  public Optional<String> handlers(Collection<NodeName> readers) {
    return kind()
        .filter(kind -> readers.stream().anyMatch(node -> isTaken(kind, node)))
        .map(
            kind ->
                """
                  handlers {
                    before-resync-target "/bin/sh %1$s before %2$s %3$s || true";
                    after-resync-target "/bin/sh %1$s after %2$s %3$s || true";
                  }
                """
                    .formatted(
                        DrbdPaths.RESYNC_SCRIPT,
                        kind.word(),
                        SnapshotTags.cluster(cluster.name())));
  }

  /** Whether that node takes the snapshots. */
  public boolean isOn(NodeName node) {
    return kind().filter(kind -> isTaken(kind, node)).isPresent();
  }

  private Optional<Kind> kind() {
    // a snapshot without the metadata is no replica to return to
    if (resource.metadata().isPresent()) {
      return Optional.empty();
    }
    return switch (resource.options().resyncSnapshot()) {
      case DrbdOptions.ResyncSnapshot.WHERE_THIN -> Optional.of(Kind.THIN);
      case DrbdOptions.ResyncSnapshot.ALWAYS -> Optional.of(Kind.ANY);
      case DrbdOptions.ResyncSnapshot.NEVER -> Optional.empty();
    };
  }

  private boolean isTaken(Kind kind, NodeName node) {
    return volume(node)
        .filter(volume -> kind == Kind.ANY || volume instanceof ThinVolume)
        .isPresent();
  }

  /** The volume that holds the replica on that node; if stacked, that of the lower resource. */
  public Optional<Layer> volume(NodeName node) {
    if (!cluster.nodesOf(resource).contains(node)) {
      return Optional.empty();
    }
    return Neighbors.in(cluster)
        .provider(cluster.below(resource, node), node)
        .filter(Volume.class::isInstance)
        // the handler snapshots only DRBD's own backing device
        .filter(volume -> Luks.among(cluster.above(volume, node)).isEmpty());
  }
}

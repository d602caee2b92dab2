package io.cairn.engine.export;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Export;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Share;
import io.cairn.graph.storage.DrbdOptions;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The warnings about clients that keep running while a failover loses their writes. */
public final class LostWrites {
  private LostWrites() {}

  /**
   * A paragraph for a command after which the resource may be in an earlier state; empty without a
   * LUN.
   */
  public static Optional<String> initiatorWarning(Drbd resource, Cluster cluster) {
    String initiators =
        cluster.groupOf(resource).members().stream()
            .flatMap(member -> cluster.upFrom(member).stream())
            .flatMap(
                layer ->
                    layer instanceof Export(_, _, Share.Iscsi target)
                        ? target.initiators().stream()
                        : Stream.empty())
            .distinct()
            .collect(Collectors.joining(", "));
    return Optional.of(
            "If writes are lost, first power off the iSCSI initiators: "
                + initiators
                + ". They would log in again with a cache that is newer than the disk, and corrupt it.")
        .filter(_ -> !initiators.isEmpty());
  }

  static Stream<Finding> findings(ExportServer server) {
    return server.exports().stream()
        .flatMap(
            export ->
                Stream.concat(
                    asynchronous(export, server.cluster()).stream(),
                    copies(export, server).stream()));
  }

  /** Between the first two nodes; only the administrator fails over to a third replica. */
  private static Optional<Finding> asynchronous(Export export, Cluster cluster) {
    return cluster.downFrom(export).stream()
        .flatMap(layer -> layer instanceof Drbd resource ? Stream.of(resource) : Stream.empty())
        .findFirst()
        .filter(resource -> !cluster.isSingle(resource))
        .filter(
            resource ->
                resource
                        .options()
                        .protocol()
                        .between(cluster.nodesOf(resource).get(0), cluster.nodesOf(resource).get(1))
                    == DrbdOptions.Protocol.A)
        .map(
            resource ->
                Finding.warning(Code.EXPORT_ASYNCHRONOUS)
                    .at(Location.of(export.name()))
                    .saw("protocol A on " + resource.name(), "protocol C")
                    .because(
                        "The clients survive the node, and do not learn that their last writes are gone. That corrupts a file system on a LUN, or in an image file.",
                        "Use protocol C, or power off the clients before each failover."));
  }

  /** "sync always" covers only write requests (Samba 4.22, source3/smbd/fileio.c, sync_file). */
  private static Optional<Finding> copies(Export export, ExportServer server) {
    if (export.share() instanceof Share.Smb
        && server.storage(export) instanceof FileSystem files
        && !files.options().contains("sync")) {
      return Optional.of(
          Finding.warning(Code.EXPORT_UNSYNCED_COPIES)
              .at(Location.of(export.name()))
              .saw(files.name() + " without the mount option sync", "")
              .because(
                  "Samba acknowledges a copy within the share, a rename and a deletion before they are on disk.",
                  "Add 'options: [sync]' to the file system."));
    }
    return Optional.empty();
  }
}

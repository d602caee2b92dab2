package io.cairn.engine.export;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.Layer;
import io.cairn.graph.Share;
import io.cairn.graph.Timer;
import io.cairn.graph.Vip;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rules about access that the cluster file does not show. */
final class ExportRules {
  private ExportRules() {}

  /** File handles can be guessed (exports(5), "Subdirectory Exports"). */
  static List<Finding> sharedFileSystems(Cluster cluster) {
    List<Finding> findings = new ArrayList<>();
    for (ExportServer server : ExportServer.all(cluster)) {
      for (Export export : server.exports()) {
        if (export.share() instanceof Share.Nfs nfs) {
          cluster.above(server.storage(export)).stream()
              .filter(
                  other ->
                      !(other instanceof Vip || other instanceof Timer)
                          && !hasSameClients(other, nfs))
              .findFirst()
              .ifPresent(other -> findings.add(reaches(export, other)));
        }
      }
    }
    return findings;
  }

  private static boolean hasSameClients(Layer other, Share.Nfs nfs) {
    return other instanceof Export(_, _, Share.Nfs theirs)
        && theirs.clients().containsAll(nfs.clients());
  }

  private static Finding reaches(Export export, Layer other) {
    return Finding.note(Code.EXPORT_SHARED_FILE_SYSTEM)
        .at(Location.of(export.name()))
        .saw(other.name() + " is on the same file system", "")
        .because(
            "A malicious NFS client can reach files outside the exported directory, as far as their permissions allow.",
            "If the clients are not trusted with that data, give the export a volume and a file system of its own.");
  }

  static Stream<Finding> outsideRoot(ExportServer server) {
    return server.exports().stream()
        .filter(
            export ->
                server.protocol() instanceof NfsServer nfs
                    && !NfsVersion3.isOf(export)
                    && nfs.version4Path(export).isEmpty())
        .map(
            export ->
                Finding.error(Code.EXPORT_OUTSIDE_ROOT)
                    .at(Location.of(export.name()))
                    .saw(
                        "a directory outside the export with 'fsid: 0'",
                        "a directory below that export")
                    .because(
                        "NFSv4 clients see only the export with 'fsid: 0', and the exports below it.",
                        "Choose a 'path' below that export, or another 'fsid' for it."));
  }
}

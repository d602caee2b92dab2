package io.cairn.engine.service;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/** Keeps a failover from starting an older MariaDB on upgraded data; see mariadb-guard.sh. */
final class MariadbGuard {
  private static final ManagedFile SCRIPT =
      ManagedFile.whole(
          "/usr/local/lib/cairn/mariadb-guard.sh",
          Shell.resource(MariadbGuard.class, "mariadb-guard.sh"));

  private MariadbGuard() {}

  /** Only for Debian's unit and its aliases, of which a node has one. */
  static Optional<ManagedFile> script(Service layer, Cluster cluster) {
    return Optional.of(SCRIPT)
        .filter(
            _ ->
                layer.unit().matches("(mariadb|mysqld?)\\.service")
                    && ServiceUnit.hasMovingData(layer, cluster));
  }

  /** The drop-in's line. With +, the unit's user and sandbox do not apply (systemd.service(5)). */
  static String setting(Service layer, Cluster cluster) {
    return script(layer, cluster)
        .map(file -> "ExecStartPre=+/bin/sh " + file.path() + "\n")
        .orElse("");
  }

  /** Must follow the removal of the drop-in. */
  static List<Command> removal(Service layer, Cluster cluster) {
    return script(layer, cluster).stream()
        .<Command>map(file -> Command.exec("rm", "--force", "--", file.path()))
        .toList();
  }
}

package io.cairn.engine.service;

import io.cairn.graph.Service;
import io.cairn.graph.policy.Rehearsal;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Optional;

/** The shell that judges a running copy of a service: the built-in check, then the declared one. */
final class DataCheck {
  private DataCheck() {}

  /** Never empty. {@code place} is the mount point of the service's data. */
  static String of(Service layer, String place) {
    return builtIn(layer.unit())
            .map(name -> Script.resource(DataCheck.class, name).with("place", place).text())
            .orElse("")
        + layer
            .rehearsal()
            .flatMap(Rehearsal::check)
            .map(Shell::quote)
            .map("sh -c %s || { echo \"'check' ended with exit status $?\"; exit 1; }"::formatted)
            .orElse("true");
  }

  private static Optional<String> builtIn(String unit) {
    if (unit.matches("postgresql(@.+)?\\.service")) {
      return Optional.of("postgresql-check.sh");
    }
    return Optional.of("mariadb-check.sh").filter(_ -> unit.equals("mariadb.service"));
  }
}

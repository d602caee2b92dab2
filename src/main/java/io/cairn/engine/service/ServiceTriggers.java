package io.cairn.engine.service;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.UnitProperties;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The sockets, timers and paths that trigger a service which moves with a DRBD resource. They start
 * and stop with it instead of at boot (systemd.unit(5), {@code Wants=} and {@code PartOf=}). Only
 * the node knows them, and only once the package is installed, so they are found by shell there.
 */
record ServiceTriggers(Service layer, Cluster cluster) {
  /** The prefix of each line that {@link #probe} prints. */
  static final String WORD = "trigger";

  private static final String FUNCTIONS =
      Shell.resource(ServiceTriggers.class, "triggers.sh").replaceAll("(?m)^(?:#.*)?\\n", "");

  /**
   * Shell that prints the triggers that are not bound to the service yet. It follows {@link
   * UnitProperties#lookUp}.
   */
  String probe() {
    return FUNCTIONS
        + "is_described TriggeredBy= || for each in $(loose_triggers %s); do echo \"%s $each\"; done\n"
            .formatted(Shell.quote(layer.unit()), WORD);
  }

  /** Shell that binds the triggers to the service; a daemon-reload must follow. */
  String bind() {
    String section = ManagedFile.HEADER + "[Unit]\n";
    // the condition also blocks a trigger that is started manually, or enabled below /usr. The
    // trigger has to wait for the mount, which would be an ordering cycle with the default
    // Before=sockets.target (systemd.socket(5), "Default Dependencies")
    String dropIn =
        section
            + """
            DefaultDependencies=no
            Conflicts=shutdown.target
            Before=shutdown.target
            After=sysinit.target %s
            PartOf=%s
            """
                .formatted(ServiceUnit.below(layer, cluster), layer.unit())
            + Units.partOf(layer, cluster)
            + ServiceUnit.mounts(layer, cluster).stream()
                .map(mount -> "ConditionPathIsMountPoint=" + mount.mount() + "\n")
                .collect(Collectors.joining());
    return FUNCTIONS
        + Shell.join(List.of("bind_triggers", layer.unit(), dropIn.strip(), section + "Wants="));
  }

  /** Shell that undoes {@link #bind}; the triggers stay disabled, like the service. */
  String release() {
    return FUNCTIONS + "release_triggers " + Shell.quote(layer.unit());
  }
}

package io.cairn.engine.filesystem;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A daily timer that returns the space of deleted files to the thin pools (fstrim(8)). Otherwise a
 * pool never learns of deleted files, and grows until it is full.
 *
 * <p>Debian's fstrim.timer trims only the entries of /etc/fstab, if that has any. This timer is the
 * same on all nodes of a file system and trims the local mounts, so it follows a failover.
 */
record FstrimTimer(NodeName node, Cluster cluster) {
  private static final String SERVICE = "cairn-trim.service";
  private static final String TIMER = "cairn-trim.timer";

  private static final ManagedFile WHEN =
      ManagedFile.whole(
          Units.path(TIMER),
          """
          [Unit]
          Description=When thin pools get back the room of deleted files (Cairn)

          [Timer]
          OnCalendar=daily
          RandomizedDelaySec=2h
          Persistent=true

          [Install]
          WantedBy=timers.target
          """);

  /** The file systems with a thin volume anywhere below them. */
  private List<FileSystem> fileSystems() {
    return FileSystemProbes.on(cluster, node).stream()
        .filter(layer -> cluster.downFrom(layer).stream().anyMatch(ThinVolume.class::isInstance))
        // with these options the kernel discards at once, or cannot discard
        .filter(layer -> !layer.options().contains("discard") && !layer.options().contains("ro"))
        .toList();
  }

  /**
   * A failing trim does not stop the others. An unmount first stops the service, which would keep
   * the file system busy. systemd expands % and $ in commands (systemd.service(5)).
   */
  private static ManagedFile service(List<FileSystem> layers) {
    String mounts =
        layers.stream().map(layer -> Units.mount(layer.mount())).collect(Collectors.joining(" "));
    StringBuilder text =
        new StringBuilder(
            """
            [Unit]
            Description=Give the room of deleted files back to thin pools (Cairn)
            After=%1$s
            PartOf=%1$s

            [Service]
            Type=oneshot
            Nice=19
            IOSchedulingClass=idle
            TimeoutStartSec=infinity
            """
                .formatted(mounts));
    for (FileSystem layer : layers) {
      text.append(
              "ExecStart=-/bin/sh -c '! mountpoint -q \"$$0\" || exec fstrim --verbose"
                  + " --quiet-unsupported \"$$0\"' ")
          .append(Shell.quote(layer.mount()).replace("%", "%%").replace("$", "$$"))
          .append('\n');
    }
    return ManagedFile.whole(Units.path(SERVICE), text.toString());
  }

  /** The probes for a node that can have such file systems. */
  List<Probe> probes() {
    return fileSystems().isEmpty()
        ? List.of()
        : List.of(WHEN.probe(), Probe.file(Units.path(SERVICE)));
  }

  /**
   * Installs the timer if needed. The service file comes last, so its presence means completion.
   */
  Optional<Step> step(NodeFacts facts) {
    List<FileSystem> layers = fileSystems();
    ManagedFile service = service(layers);
    if (layers.isEmpty() || (WHEN.isIn(facts) && service.isIn(facts))) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("trim", "watch", node)
            .says(
                "Enable daily fstrim for file systems on thin volumes",
                "otherwise deleted files keep their pool space, and the thin pools fill up")
            .runs(
                Command.put(WHEN),
                UnitCommands.enable(TIMER),
                Command.put(service),
                UnitCommands.renew(SERVICE, TIMER),
                Command.exec("systemctl", "restart", "--", TIMER))
            .needs(NodeCondition.PACKAGES.on(node))
            .build());
  }

  /** Removes the timer with the lowest of these file systems, when all are removed. */
  List<Command> end(FileSystem layer, NodeFacts facts, Predicate<Layer> goes) {
    List<FileSystem> layers = fileSystems();
    List<String> paths =
        List.of(Units.path(SERVICE), Units.path(TIMER)).stream()
            .filter(path -> facts.file(path).found().isPresent())
            .toList();
    if (paths.isEmpty() || !layers.getFirst().equals(layer) || !layers.stream().allMatch(goes)) {
      return List.of();
    }
    List<String> rm = new ArrayList<>(List.of("rm", "--force", "--"));
    rm.addAll(paths);
    return List.of(
        Command.exec("systemctl", "disable", "--now", "--quiet", "--", TIMER),
        new Command.Exec(rm));
  }
}

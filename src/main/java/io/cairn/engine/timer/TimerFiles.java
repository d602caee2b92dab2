package io.cairn.engine.timer;

import io.cairn.contract.LayerScripts;
import io.cairn.contract.fact.AdminState;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Timer;
import io.cairn.graph.policy.BackupSchedule;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script and the units of a timer, the same on all its nodes. A package's units get drop-ins.
 */
record TimerFiles(Timer layer, Cluster cluster) {
  List<ManagedFile> all() {
    return List.of(script(), job(), timer());
  }

  /** The links by which each start of a layer directly below also starts the timer. */
  List<String> links() {
    return units(cluster.lowerLayers(layer).stream())
        .map(unit -> Units.path(unit) + ".wants/" + layer.unit())
        .sorted()
        .toList();
  }

  /** A shell pattern for all links that start the timer, such as that of a package's postinst. */
  String anyLink() {
    return Units.path("*.wants/") + Shell.quote(layer.unit());
  }

  /** The record of the last run, on the first file system below. */
  String record() {
    return fileSystems().findFirst().orElseThrow().mount() + "/.cairn-timer-" + layer.name();
  }

  ManagedFile script() {
    return ManagedFile.whole(
            LayerScripts.TIMER.path(layer.name()),
            Script.resource(TimerFiles.class, "timer.sh")
                .with("timer", layer.unit())
                .with("job", layer.jobUnit())
                .with("record", record())
                .with("refusal", "/run/cairn/timers/" + layer.name())
                .withShell(
                    "unitFiles", Shell.join(List.of(path(layer.unit()), path(layer.jobUnit()))))
                .text())
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  /**
   * The default Before=timers.target is too early for a unit that follows a service
   * (systemd.timer(5)). A restore test starts the service under systemd-nspawn.
   */
  ManagedFile timer() {
    return ManagedFile.whole(
        path(layer.unit()),
        unitSection("Timer")
            + """
            DefaultDependencies=no
            After=sysinit.target time-set.target time-sync.target
            Conflicts=shutdown.target
            Before=shutdown.target
            ConditionVirtualization=!systemd-nspawn
            """
            + layer.every().map(TimerFiles::timerSection).orElse(""));
  }

  /** The empty assignment removes all of a package's own times (systemd.timer(5)). */
  private static String timerSection(BackupSchedule every) {
    return "\n[Timer]\nAccuracySec=1s\nRandomizedDelaySec=0\nOnCalendar=\n"
        + every.events().stream()
            .map(event -> "OnCalendar=" + event + "\n")
            .collect(Collectors.joining());
  }

  /** With "+", the script runs as root and outside the unit's sandbox (systemd.service(5)). */
  ManagedFile job() {
    String unlessPaused =
        cluster.downFrom(layer).stream()
            .filter(Application.class::isInstance)
            .map(each -> "ConditionPathExists=!" + AdminState.MARKERS + each.name() + "\n")
            .collect(Collectors.joining());
    return ManagedFile.verbatim(
        path(layer.jobUnit()),
        ManagedFile.HEADER
            + unitSection("Job")
            + unlessPaused
            + """

            [Service]
            ExecCondition=+/bin/sh %1$s begin
            ExecStopPost=+/bin/sh %1$s end
            KillMode=control-group
            TimeoutStopSec=20
            """
                .formatted(LayerScripts.TIMER.path(layer.name()))
            + command());
  }

  private String command() {
    return switch (layer.job()) {
      case Timer.Packaged _ -> "";
      case Timer.Run(var command, var user) ->
          """
          Type=oneshot
          User=%s
          SyslogIdentifier=%s
          ExecStart=/bin/sh -c "%s"
          """
              .formatted(user, layer.name(), escaped(command));
    };
  }

  /** See systemd.syntax(7), "Quoting", and systemd.service(5), "Command lines". */
  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%").replace("$", "$$");
  }

  /**
   * Requisite= never starts those units, but follows their stops and restarts (systemd,
   * unit-dependency-atom.c, UNIT_REQUISITE_OF). PartOf= would make the timer a member of the
   * service. The mounts are named because a service that has died orders nothing.
   */
  private String unitSection(String kind) {
    return """
        [Unit]
        Description=%1$s %2$s (Cairn)
        Requisite=%3$s
        After=%3$s
        """
        .formatted(
            kind,
            layer.name(),
            units(Stream.concat(cluster.lowerLayers(layer).stream(), fileSystems()))
                .collect(Collectors.joining(" ")));
  }

  private Stream<String> units(Stream<Layer> layers) {
    return layers.flatMap(each -> Units.active(each, cluster).stream()).distinct();
  }

  private Stream<FileSystem> fileSystems() {
    return cluster.downFrom(layer).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast);
  }

  private String path(String unit) {
    return Units.path(unit) + (layer.job() instanceof Timer.Packaged ? ".d/cairn-timer.conf" : "");
  }
}

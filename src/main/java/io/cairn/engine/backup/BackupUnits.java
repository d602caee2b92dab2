package io.cairn.engine.backup;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.policy.BackupSchedule;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The timer and the service that back up one layer. They run on its active node: after a failover
 * the next backup comes from the other node.
 *
 * @param source the {@link BackupItem#arguments}
 * @param unit the unit that is active exactly while the layer is
 */
record BackupUnits(LayerName layer, List<String> source, String unit, BackupSchedule schedule) {
  /** While the service waits to be restarted, its timer does not start it (systemd.timer(5)). */
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(30);

  static String timer(LayerName layer) {
    return "cairn-backup-" + layer + ".timer";
  }

  private static String service(LayerName layer) {
    return "cairn-backup-" + layer + ".service";
  }

  /** The paths of both unit files. */
  static List<String> paths(LayerName layer) {
    return List.of(Units.path(service(layer)), Units.path(timer(layer)));
  }

  List<ManagedFile> files() {
    return List.of(
        ManagedFile.whole(Units.path(service(layer)), serviceText()),
        ManagedFile.whole(Units.path(timer(layer)), timerText()));
  }

  // a node that was off or has just taken over checks after 15 minutes whether a
  // backup is due
  private String timerText() {
    return """
        [Unit]
        Description=When %1$s is backed up (Cairn)
        Requisite=%2$s
        After=%2$s
        PartOf=%2$s

        [Timer]
        %3$s
        OnActiveSec=15min

        [Install]
        WantedBy=%2$s
        """
        .formatted(
            layer,
            unit,
            schedule.events().stream()
                .map(event -> "OnCalendar=" + event)
                .collect(Collectors.joining("\n")));
  }

  private String serviceText() {
    return Script.of(
            """
            [Unit]
            Description=Backup of @layer@ (Cairn)
            Requisite=@unit@
            After=@unit@ network-online.target
            PartOf=@unit@

            [Service]
            Type=oneshot
            ExecStart=/bin/sh @script@ due @layer@ @source@
            Restart=on-failure
            RestartSec=@minutes@min
            Nice=10
            IOSchedulingClass=idle
            TimeoutStopSec=1min
            """)
        .withShell("layer", layer)
        .withShell("unit", unit)
        .withShell("script", BackupScript.PATH)
        .withShell("source", Shell.join(source))
        .withShell("minutes", Math.max(1, schedule.shortestInterval(LONGEST_RETRY).toMinutes()))
        .text();
  }
}

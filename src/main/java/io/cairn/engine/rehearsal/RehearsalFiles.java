package io.cairn.engine.rehearsal;

import io.cairn.contract.Context;
import io.cairn.contract.LayerScripts;
import io.cairn.contract.RehearsalCommands;
import io.cairn.contract.Workload;
import io.cairn.contract.fact.AdminState;
import io.cairn.contract.step.Locks;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.BackupSchedule;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The script and the units that rehearse one workload. */
record RehearsalFiles(RehearsedWorkload workload) {
  String script() {
    return LayerScripts.REHEARSAL.path(workload.name());
  }

  /** The prefix of the script's records. */
  String records() {
    return "/var/lib/cairn/rehearsal/" + workload.name();
  }

  String job() {
    return "cairn-rehearse-" + workload.name() + ".service";
  }

  String timer() {
    return "cairn-rehearse-" + workload.name() + ".timer";
  }

  String cleanup() {
    return "cairn-rehearsal-cleanup-" + workload.name() + ".service";
  }

  List<String> units() {
    return List.of(timer(), job(), cleanup());
  }

  BackupSchedule schedule() {
    return workload.layer().rehearsal().orElseThrow().every();
  }

  /** The units that start at boot. */
  List<String> enabled() {
    return List.of(cleanup(), timer());
  }

  String primaryUnit(Cluster cluster) {
    return Units.active(workload.resource(), cluster).orElseThrow();
  }

  List<ManagedFile> all(NodeName node, Context context) {
    return List.of(
        ManagedFile.whole(script(), scriptText(node, context))
            .checkedBy("sh", "-n", ManagedFile.CANDIDATE),
        ManagedFile.whole(Units.path(job()), jobText()),
        ManagedFile.whole(Units.path(cleanup()), cleanupText()),
        ManagedFile.whole(Units.path(timer()), timerText()));
  }

  private String scriptText(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    RehearsalCommands commands =
        context
            .engines()
            .of(workload.layer(), Workload.class)
            .flatMap(engine -> engine.rehearsal(workload.layer(), "\"$copy\"", node, context))
            .orElseThrow();
    TimeLimits limits = TimeLimits.of(workload.layer());
    return Script.resource(RehearsalFiles.class, "rehearsal.sh")
        .with("layer", workload.name())
        .with("resource", workload.resource().name())
        .with("records", records())
        .with("lock", Locks.NODE)
        .with("stateMarker", AdminState.MARKERS + workload.name())
        .with("primaryUnit", primaryUnit(cluster))
        .with("mountPoint", workload.files().map(FileSystem::mount).orElse(""))
        .with("type", workload.files().map(FileSystem::type).orElse(""))
        .with("options", workload.files().map(RehearsalFiles::options).orElse(""))
        // longer than the waits of any engine's own script
        .with("limit", limits.start() + 3 * limits.firstAnswer())
        .withShell("units", Shell.join(units()))
        .withShell("start", commands.start())
        .withShell("kill", commands.kill())
        .text();
  }

  /**
   * A second XFS with the same UUID would block the real mount (xfs(5), nouuid). A snapshot that
   * overflows must not panic the node (ext4(5), errors).
   */
  private static String options(FileSystem files) {
    return Stream.concat(
            files.options().stream(),
            Stream.of(files.format() == FileSystemFormat.XFS ? "nouuid" : "errors=remount-ro"))
        .collect(Collectors.joining(","));
  }

  /** Only the script gets the signal to stop, and it lets a running LVM command finish. */
  private String jobText() {
    return """
        [Unit]
        Description=Rehearsal of %1$s (Cairn)
        After=%2$s

        [Service]
        Type=oneshot
        ExecStart=/bin/sh %3$s run
        ExecStopPost=/bin/sh %3$s clean
        KillMode=mixed
        TimeoutStopSec=5min
        """
        .formatted(workload.name(), Units.resourceUp(workload.resource().name()), script());
  }

  private String cleanupText() {
    return """
        [Unit]
        Description=Removal of the snapshot of an interrupted rehearsal of %1$s (Cairn)
        After=%2$s
        ConditionPathExists=%4$s.snapshot

        [Service]
        Type=exec
        ExecStart=/bin/sh %3$s clean
        Restart=on-failure
        RestartSec=1min
        KillMode=mixed

        [Install]
        WantedBy=multi-user.target
        """
        .formatted(
            workload.name(), Units.resourceUp(workload.resource().name()), script(), records());
  }

  private String timerText() {
    return """
        [Unit]
        Description=When %s is rehearsed (Cairn)

        [Timer]
        %s
        [Install]
        WantedBy=timers.target
        """
        .formatted(
            workload.name(),
            schedule().events().stream()
                .map(event -> "OnCalendar=" + event + "\n")
                .collect(Collectors.joining()));
  }
}

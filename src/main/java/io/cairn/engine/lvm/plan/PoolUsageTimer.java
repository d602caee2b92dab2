package io.cairn.engine.lvm.plan;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.lvm.sizing.PoolUsageLog;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An hourly timer that records the usage of a node's thin pools (systemd.timer(5)). A survey
 * changes nothing on a node, and one sample gives no rate, so the node keeps the log that {@link
 * PoolUsageLog} reads. The service fails while a pool is filling and cannot grow, because nobody
 * may be watching {@code cairn status} then.
 */
public record PoolUsageTimer(NodeName node, Cluster cluster) {
  static final String LOG = "/var/lib/cairn/lvm/pools.fill";
  private static final String SCRIPT = "/usr/local/lib/cairn/pools.sh";
  private static final String SERVICE = "cairn-pools.service";
  private static final String TIMER = "cairn-pools.timer";

  /** Whether the node has thin pools. */
  boolean isNeeded() {
    return VgLayers.on(cluster, node).stream()
        .anyMatch(group -> !new VgLayers(group, cluster).pools().isEmpty());
  }

  public List<Probe> probes() {
    if (!isNeeded()) {
      return List.of();
    }
    List<Probe> probes = new ArrayList<>();
    probes.add(
        new Probe(
            PoolUsageLog.PROBE,
            "echo \"now $(date +%%s)\"\nunit %1$s; echo \"timer $enabled\"\n[ ! -e %2$s ] || cat %2$s"
                .formatted(TIMER, LOG),
            List.of(TIMER)));
    files().forEach(file -> probes.add(file.probe()));
    return probes;
  }

  List<ManagedFile> files() {
    return List.of(
        ManagedFile.whole(
                SCRIPT,
                Script.resource(PoolUsageTimer.class, "pools.sh")
                    .withShell("log", LOG)
                    .withShell("profileDirectory", LvmPaths.PROFILES)
                    .withShell("warningPercent", PoolUsageLog.WARNING_PERCENT)
                    .text())
            .checkedBy("sh", "-n", ManagedFile.CANDIDATE),
        ManagedFile.whole(
            Units.path(SERVICE),
            """
            [Unit]
            Description=Room of the thin pools, looked at hourly (Cairn)

            [Service]
            Type=oneshot
            ExecStart=/bin/sh %s %s
            TimeoutSec=2min
            """
                .formatted(SCRIPT, SnapshotTags.cluster(cluster.name()))),
        ManagedFile.whole(
            Units.path(TIMER),
            """
            [Unit]
            Description=How full the thin pools are, hourly (Cairn)

            [Timer]
            OnBootSec=5min
            OnUnitActiveSec=1h

            [Install]
            WantedBy=timers.target
            """));
  }

  /** Installs the timer if needed. */
  public Optional<Step> step(LvmFacts facts) {
    if (!isNeeded()) {
      return Optional.empty();
    }
    List<Command> commands = new ArrayList<>();
    files().stream()
        .filter(file -> !file.isIn(facts.node()))
        .forEach(file -> commands.add(Command.put(file)));
    if (commands.isEmpty() && !PoolUsageLog.isToBeEnabled(facts.node())) {
      return Optional.empty();
    }
    commands.add(UnitCommands.enable(TIMER));
    commands.add(UnitCommands.renew(SERVICE, TIMER));
    // OnUnitActiveSec counts from the service's last run, and OnBootSec has already elapsed
    commands.add(Command.exec("systemctl", "restart", "--", TIMER));
    return Optional.of(
        Step.node("pools", "watch", node)
            .says(
                "Record thin pool usage hourly",
                "'status' uses the records to predict when a pool will be full")
            .runs(commands)
            .needs(NodeCondition.PACKAGES.on(node))
            .build());
  }

  /** Removes the timer with the node's last group. */
  Optional<Step> removal(LvmFacts facts, List<Condition> gone) {
    List<String> paths =
        files().stream()
            .map(ManagedFile::path)
            .filter(path -> facts.node().file(path).found().isPresent())
            .toList();
    if (paths.isEmpty()) {
      return Optional.empty();
    }
    List<String> rm = new ArrayList<>(List.of("rm", "--force", "--"));
    rm.addAll(paths);
    rm.add(LOG);
    return Optional.of(
        Step.node("pools", "unwatch", node)
            .says("Stop recording thin pool usage", "no thin pool remains")
            .mark(PlanSymbol.DESTROY)
            .runs(
                Command.exec("systemctl", "disable", "--now", "--quiet", "--", TIMER),
                Command.script("systemctl reset-failed -- " + SERVICE + " 2> /dev/null || true"),
                new Command.Exec(rm),
                UnitCommands.RELOAD)
            .needs(gone)
            .build());
  }
}

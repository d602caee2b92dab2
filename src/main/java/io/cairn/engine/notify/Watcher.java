package io.cairn.engine.notify;

import io.cairn.contract.LayerScripts;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.Smart;
import io.cairn.contract.fact.AdminState;
import io.cairn.contract.fact.FailureSimulation;
import io.cairn.contract.step.Locks;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The script that watches a node, and its unit. */
final class Watcher {
  static final String HOME = NotifyMarker.HOME;
  static final String RUN = "/run/cairn/notify";
  static final String SCRIPT = "/usr/local/lib/cairn/notify.sh";
  static final String UNIT = "cairn-notify.service";

  private Watcher() {}

  /** The nodes that run the watcher: those with layers, if the file has {@code notify}. */
  static List<NodeName> nodes(Cluster cluster) {
    return cluster.nodes().keySet().stream().filter(node -> runsOn(node, cluster)).toList();
  }

  static boolean runsOn(NodeName node, Cluster cluster) {
    return cluster.notifications().isPresent() && !cluster.bottomUpOn(node).isEmpty();
  }

  static ManagedFile script() {
    String text =
        Stream.of(
                part("messages.sh").withShell("home", HOME).withShell("run", RUN),
                part("state.sh"),
                part("alerts.sh").withShell("lock", Locks.NODE),
                part("replicas.sh").withShell("lock", Locks.NODE),
                // a dying disk answers slowly
                part("storage.sh")
                    .withShell("smart", Smart.within(Duration.ofMinutes(2)).indent(2).strip()),
                part("workloads.sh")
                    .withShell("timers", LayerScripts.TIMER.directory())
                    .withShell("markers", AdminState.MARKERS),
                part("membership.sh"),
                part("takeover.sh")
                    .withShell("simulation", FailureSimulation.SCRIPT.indent(2).strip())
                    .withShell("markers", AdminState.MARKERS),
                part("watch.sh"))
            .map(Script::text)
            .collect(Collectors.joining());
    return ManagedFile.whole(SCRIPT, text).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  private static Script part(String name) {
    return Script.resource(Watcher.class, name);
  }

  /** A check that hangs must not delay a shutdown, hence the short stop timeout. */
  static ManagedFile unit() {
    return ManagedFile.whole(
        Units.path(UNIT),
        """
        [Unit]
        Description=Alerts (Cairn)
        After=network.target
        StartLimitIntervalSec=0

        [Service]
        ExecStart=/bin/sh %s watch
        SyslogIdentifier=cairn-notify
        Restart=always
        RestartSec=10
        TimeoutStopSec=5

        [Install]
        WantedBy=multi-user.target
        """
            .formatted(SCRIPT));
  }
}

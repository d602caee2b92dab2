package io.cairn.engine.rehearsal;

import io.cairn.contract.Alerting.Alert;
import io.cairn.contract.Alerting.Notice;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.time.Duration;

/** The alerts of a standby. They leave out the workload's log, which may contain data. */
record RehearsalAlerts(RehearsalFiles files, NodeName node, Cluster cluster) {
  Alert failed() {
    return alert(
        new Notice("rehearsal-failed", "A copy of %s has failed on %s".formatted(name(), node)),
        new Notice("rehearsal-passed", "%s works on %s again".formatted(name(), node)),
        "[ ! -e %s.failed ]".formatted(files.records()),
        "The layer would probably fail there after a failover.");
  }

  Alert overdue() {
    return alert(
        new Notice(
            "rehearsal-overdue",
            "The rehearsals of %s on %s have no verdict".formatted(name(), node)),
        new Notice("rehearsal-resumed", "%s is rehearsed on %s again".formatted(name(), node)),
        "[ \"$(cat %s.missed 2> /dev/null || echo 0)\" -lt %d ]"
            .formatted(files.records(), RehearsalReport.OVERDUE),
        "Nothing shows that the node could take over.");
  }

  private Alert alert(Notice raised, Notice resolved, String isFine, String consequence) {
    return new Alert(
        name(),
        "warning",
        raised,
        resolved,
        "%s || systemctl --quiet is-active %s || echo '%s'"
            .formatted(isFine, files.primaryUnit(cluster), consequence),
        Duration.ZERO);
  }

  private LayerName name() {
    return files.workload().name();
  }
}

package io.cairn.contract;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.util.List;

/** An engine with conditions of its own for the watcher that {@code notify} installs. */
public interface Alerting extends Engine {
  List<Alert> alerts(NodeName node, Cluster cluster);

  /**
   * One condition.
   *
   * @param severity {@code critical} or {@code warning}
   * @param script shell that prints a sentence while the problem exists, and otherwise nothing
   * @param patience how long the problem may last without an alert
   */
  record Alert(
      LayerName layer,
      String severity,
      Notice raised,
      Notice resolved,
      String script,
      Duration patience) {}

  /** The event and the title of a message. */
  record Notice(String event, String title) {}
}

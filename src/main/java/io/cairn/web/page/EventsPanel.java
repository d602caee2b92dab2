package io.cairn.web.page;

import io.cairn.app.ManageAlerts;
import io.cairn.contract.ClusterEvent;
import io.cairn.contract.Health;
import io.cairn.graph.name.NodeName;
import io.cairn.view.EventsView;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The latest events, newest first.
 *
 * @param isReported whether the cluster has nodes that report events
 * @param unread the nodes whose history is missing; empty if there are none
 */
record EventsPanel(boolean isReported, List<Row> events, String unread) {
  static final EventsPanel NONE = new EventsPanel(false, List.of(), "");

  record Row(Badge severity, String title, String message, String time, String node) {}

  static EventsPanel of(ManageAlerts.Timeline timeline) {
    return new EventsPanel(
        true,
        timeline.events().reversed().stream().map(EventsPanel::row).toList(),
        timeline.unread().stream().map(NodeName::text).collect(Collectors.joining(", ")));
  }

  private static Row row(ClusterEvent event) {
    Health health =
        switch (event.severity()) {
          case "critical" -> Health.FAILED;
          case "warning" -> Health.DEGRADED;
          case "ok", "info" -> Health.OK;
          default -> Health.UNKNOWN;
        };
    return new Row(
        Badge.of(health, event.severity()),
        EventsView.title(event),
        event.message(),
        EventsView.time(event),
        event.node().text());
  }
}

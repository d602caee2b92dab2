package io.cairn.view;

import io.cairn.contract.ClusterEvent;
import io.cairn.graph.name.NodeName;
import io.cairn.view.format.Json;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.Table;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The timeline of {@code cairn events}, as text and as JSON. */
public final class EventsView {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private EventsView() {}

  /** One line for each event. */
  public static String text(List<ClusterEvent> events, Screen screen) {
    return events.isEmpty()
        ? "No events.\n"
        : String.join("\n", new Table(events.stream().map(EventsView::row).toList()).lines(screen))
            + "\n";
  }

  private static List<Table.Cell> row(ClusterEvent event) {
    return List.of(
        Table.Cell.of(time(event)),
        Table.Cell.of(event.node().text()),
        new Table.Cell(color(event.severity()), event.severity()),
        Table.Cell.of(title(event)));
  }

  /** The event's time in UTC. */
  public static String time(ClusterEvent event) {
    return time(event.time());
  }

  /** A time in UTC. */
  public static String time(Instant time) {
    return TIME.format(time);
  }

  /** Without the cluster's name, with which every title begins. */
  public static String title(ClusterEvent event) {
    return event.title().replaceFirst("^[^:]*: ", "");
  }

  private static Color color(String severity) {
    return switch (severity) {
      case "critical" -> Color.BAD;
      case "warning" -> Color.CAREFUL;
      case "ok" -> Color.GOOD;
      default -> Color.NONE;
    };
  }

  /** The events, and the nodes whose history could not be read. */
  public static String json(List<ClusterEvent> events, List<NodeName> unread) {
    ObjectNode json = Json.object();
    json.set("events", Json.array(events, EventsView::json));
    json.set("unread", Json.texts(unread));
    return Json.text(json);
  }

  private static JsonNode json(ClusterEvent event) {
    return Json.object()
        .put("id", event.id())
        .put("time", event.time().toString())
        .put("node", event.node().text())
        .put("event", event.event())
        .put("severity", event.severity())
        .put("subject", event.subject())
        .put("title", event.title())
        .put("message", event.message())
        .put("command", event.command().orElse(""));
  }
}

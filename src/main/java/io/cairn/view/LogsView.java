package io.cairn.view;

import io.cairn.contract.LogEntry;
import io.cairn.view.format.Json;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Screen;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** An entry of {@code cairn logs}, as text and as JSON. */
public final class LogsView {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private LogsView() {}

  /** Further lines of a message are indented, so that none can pass for an entry. */
  public static String text(LogEntry entry, Screen screen) {
    Color color =
        entry.priority() <= 3 ? Color.BAD : entry.priority() == 4 ? Color.CAREFUL : Color.NONE;
    return "%s %s %s: %s\n"
        .formatted(
            TIME.format(entry.time()),
            entry.node(),
            entry.source(),
            screen.paint(color, entry.message().replace("\n", "\n    ")));
  }

  /** One line. */
  public static String json(LogEntry entry) {
    return Json.line(
        Json.object()
            .put("time", entry.time().toString())
            .put("node", entry.node().text())
            .put("source", entry.source())
            .put("priority", entry.priority())
            .put("message", entry.message()));
  }
}

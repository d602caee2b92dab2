package io.cairn.view;

import io.cairn.contract.HistoryEntry;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Printable;
import io.cairn.view.format.Json;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.Table;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The commands of {@code cairn history}, as text and as JSON. */
public final class HistoryView {
  private HistoryView() {}

  /** One line for each command. */
  public static String text(List<HistoryEntry> entries, Screen screen) {
    return entries.isEmpty()
        ? "No commands are recorded.\n"
        : String.join(
                "\n", new Table(entries.stream().map(HistoryView::row).toList()).lines(screen))
            + "\n";
  }

  private static List<Table.Cell> row(HistoryEntry entry) {
    return List.of(
        Table.Cell.of(EventsView.time(entry.time())),
        Table.Cell.of(Printable.line(entry.author())),
        new Table.Cell(
            entry.state() == HistoryEntry.State.COMPLETE ? Color.NONE : Color.CAREFUL,
            entry.state().word()),
        Table.Cell.of(
            Printable.line(entry.command())
                + entry.revision().map(number -> " (revision " + number + ")").orElse("")));
  }

  /** The commands, and the nodes whose history could not be read. */
  public static String json(List<HistoryEntry> entries, List<NodeName> unread) {
    ObjectNode json = Json.object();
    json.set("commands", Json.array(entries, HistoryEntry::json));
    json.set("unread", Json.texts(unread));
    return Json.text(json);
  }
}

package io.cairn.view.explain;

import io.cairn.graph.Manual;
import io.cairn.shell.Shell;
import io.cairn.view.format.Json;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of {@code cairn explain CODE}: an entry of {@code messages.txt}, which MessagesTest
 * generates from the rules' source. An entry is a heading and its indented body:
 *
 * <pre>
 * HA-09: The witness is not connected
 *   Warning. Services keep running.
 *   Fix: The cause, on NODE:
 *     journalctl -u corosync-qdevice
 * </pre>
 *
 * @param body without the entry's own indentation
 */
public record MessageHelp(String code, String title, String body) {
  private static final Pattern BEFORE_HEADING = Pattern.compile("\n+(?=\\S)");
  private static final String PLACEHOLDERS =
      "Names such as NODE are placeholders or examples. Copy commands from the actual message.";

  /** The entries of all codes. */
  public static List<MessageHelp> all() {
    return BEFORE_HEADING
        .splitAsStream(Manual.withInstalledPaths(Shell.resource(MessageHelp.class, "messages.txt")))
        .filter(entry -> !entry.startsWith("#"))
        .map(MessageHelp::parse)
        .toList();
  }

  private static MessageHelp parse(String entry) {
    String[] parts = entry.split("\n", 2);
    String[] heading = parts[0].split(": ", 2);
    return new MessageHelp(heading[0], heading[1], parts[1].indent(-2).stripTrailing());
  }

  /** The code without its number, as in {@code DRBD}. */
  public String group() {
    return code.substring(0, code.indexOf('-'));
  }

  public String text(Screen screen) {
    return screen.paint(Color.STRONG, code + ": " + title)
        + (body + "\n\n" + PLACEHOLDERS)
            .lines()
            .flatMap(line -> wrapped(line, screen))
            .collect(Collectors.joining("\n", "\n\n", "\n"));
  }

  /** As in a finding, a fix is not wrapped: it may be a command. */
  private static Stream<String> wrapped(String line, Screen screen) {
    return line.startsWith(" ") || line.startsWith("Fix: ")
        ? Stream.of(line)
        : Prose.wrap(line, screen.width()).stream();
  }

  public String json() {
    return Json.text(Json.object().put("code", code).put("title", title).put("text", body));
  }
}

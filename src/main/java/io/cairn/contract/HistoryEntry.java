package io.cairn.contract;

import static io.cairn.shell.Jackson.JSON;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One command that changed the cluster, as the nodes keep it. A later entry with the same id
 * supersedes an earlier one.
 *
 * @param time its start, by the clock of the author's computer
 * @param steps the number of steps in the plans that it ran
 */
public record HistoryEntry(
    String id,
    Instant time,
    String author,
    String command,
    Optional<Integer> revision,
    State state,
    int steps) {

  /** The progress of a command, in its order. */
  public enum State {
    /** Its end is not recorded: it still runs, was killed, or has powered off the nodes. */
    BEGUN,
    /** A step failed or did not start, or an apply left differences. */
    INCOMPLETE,
    /** Every step that it planned has succeeded. */
    COMPLETE;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public HistoryEntry withRevision(int number) {
    return new HistoryEntry(id, time, author, command, Optional.of(number), state, steps);
  }

  public HistoryEntry ended(boolean isComplete, int planned) {
    return new HistoryEntry(
        id,
        time,
        author,
        command,
        revision,
        isComplete ? State.COMPLETE : State.INCOMPLETE,
        planned);
  }

  /** The form on the nodes, and in {@code history --json}. */
  public ObjectNode json() {
    return JSON.createObjectNode()
        .put("id", id)
        .put("time", time.toString())
        .put("author", author)
        .put("command", command)
        .put("revision", revision.orElse(null))
        .put("state", state.word())
        .put("steps", steps);
  }

  /** The commands in these lines of any nodes, oldest first; damaged lines are skipped. */
  public static List<HistoryEntry> merged(Stream<String> lines) {
    Map<String, HistoryEntry> byId = new LinkedHashMap<>();
    lines
        .flatMap(line -> parse(line).stream())
        .forEach(
            entry ->
                byId.merge(
                    entry.id(), entry, (one, other) -> one.state() == State.BEGUN ? other : one));
    return byId.values().stream().sorted(Comparator.comparing(HistoryEntry::time)).toList();
  }

  private static Optional<HistoryEntry> parse(String line) {
    try {
      JsonNode json = JSON.readTree(line);
      return Optional.of(
          new HistoryEntry(
              json.path("id").asString(""),
              Instant.parse(json.path("time").asString("")),
              json.path("author").asString(""),
              json.path("command").asString(""),
              Optional.of(json.path("revision").asInt(0)).filter(number -> number > 0),
              State.valueOf(json.path("state").asString("").toUpperCase(Locale.ROOT)),
              json.path("steps").asInt(0)));
    } catch (JacksonException | DateTimeException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}

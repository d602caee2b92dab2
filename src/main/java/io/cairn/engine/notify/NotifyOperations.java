package io.cairn.engine.notify;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.contract.ClusterEvent;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The scripts behind {@code cairn notify} and {@code cairn events}, and their parsers. */
public final class NotifyOperations {
  private static final String INSTALLED =
      "[ -e %s ] || { echo \"alerts are not installed; run 'cairn apply'\" >&2; exit 1; }\n"
          .formatted(Watcher.SCRIPT);

  /** Shell that sends a test message through each channel, past the spool. */
  public static final String TEST = INSTALLED + "sh " + Watcher.SCRIPT + " test";

  /** Prints the node's history, one JSON object on each line. */
  public static final Probe HISTORY = history("notify:history", "cat");

  /** The number of events in {@link #LATEST}. */
  public static final int LATEST_COUNT = 10;

  /** The end of {@link #HISTORY}, short enough for every survey of {@code cairn serve}. */
  public static final Probe LATEST = history("notify:latest", "tail -n " + LATEST_COUNT);

  private NotifyOperations() {}

  private static Probe history(String name, String reader) {
    return new Probe(
        name,
        INSTALLED
            + "cat %1$s/settings > /dev/null && { [ ! -e %1$s/history ] || %2$s %1$s/history; }"
                .formatted(Watcher.HOME, reader));
  }

  /**
   * The result of a test message.
   *
   * @param channel {@code webhook} or {@code mail}
   * @param error empty if the message was accepted
   */
  public record Delivery(String channel, Optional<String> error) {}

  /** The nodes that report events. */
  public static List<NodeName> nodes(Cluster cluster) {
    return Watcher.nodes(cluster);
  }

  /** Parses the output of {@link #TEST}. */
  public static List<Delivery> deliveries(Reply reply) {
    return reply
        .out()
        .lines()
        .map(line -> Printable.line(line).split(" ", 2))
        .filter(parts -> parts.length == 2)
        .map(parts -> new Delivery(parts[0], Optional.of(parts[1]).filter(it -> !it.equals("ok"))))
        .toList();
  }

  /** Parses the output of {@link #HISTORY}, and skips damaged lines. */
  public static List<ClusterEvent> events(NodeName node, Reply reply) {
    return reply.out().lines().flatMap(line -> event(node, line).stream()).toList();
  }

  private static Optional<ClusterEvent> event(NodeName node, String line) {
    try {
      JsonNode json = JSON.readTree(line);
      return Optional.of(
          new ClusterEvent(
              text(json, "id"),
              Instant.parse(text(json, "time")),
              node,
              text(json, "event"),
              text(json, "severity"),
              text(json, "subject"),
              text(json, "title"),
              text(json, "message"),
              Optional.of(text(json, "command")).filter(command -> !command.isEmpty())));
    } catch (JacksonException | DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static String text(JsonNode json, String field) {
    return Printable.line(json.path(field).asString(""));
  }
}

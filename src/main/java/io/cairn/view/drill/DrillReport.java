package io.cairn.view.drill;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.drill.Failure;
import io.cairn.view.terminal.Prose;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A report that {@link DrillJson} has written.
 *
 * @param name the name of its file
 * @param isLab empty if the report does not say where the drills ran
 * @param drills at least one
 */
public record DrillReport(
    String name, String cluster, Optional<Boolean> isLab, List<Entry> drills) {
  public DrillReport {
    drills = List.copyOf(drills);
  }

  /**
   * One drill.
   *
   * @param failure its description
   * @param seen the measurements, one per line
   * @param wrong the deviations from the expected outcome
   */
  public record Entry(
      String failure,
      String node,
      Instant begun,
      String expected,
      boolean isPassed,
      List<String> seen,
      List<String> wrong) {}

  /** Parses a report; empty for any other text. */
  public static Optional<DrillReport> parse(String name, String text) {
    try {
      JsonNode json = JSON.readTree(text);
      List<Entry> drills = elements(json, "drills").map(DrillReport::entry).toList();
      JsonNode lab = json.path("lab");
      return drills.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new DrillReport(
                  name,
                  json.path("cluster").asString(""),
                  lab.isBoolean() ? Optional.of(lab.asBoolean(false)) : Optional.empty(),
                  drills));
    } catch (JacksonException | DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** The start of the last drill. */
  public Instant time() {
    return drills.stream().map(Entry::begun).max(Comparator.naturalOrder()).orElseThrow();
  }

  private static Entry entry(JsonNode drill) {
    String failure = drill.path("failure").asString("");
    return new Entry(
        Failure.named(failure).map(Failure::text).orElse(failure),
        drill.path("node").asString(""),
        Instant.parse(drill.path("begun").asString("")),
        drill.path("expected").asString(""),
        drill.path("passed").asBoolean(false),
        Stream.of(
                elements(drill, "clients").map(DrillReport::client),
                elements(drill, "services").map(DrillReport::service),
                span(drill, "secondsUntilHealthy").map("healthy again after "::concat).stream())
            .flatMap(lines -> lines)
            .toList(),
        elements(drill, "wrong").map(value -> value.asString("")).toList());
  }

  private static String client(JsonNode client) {
    int lost = client.path("lost").asInt(0);
    return "%s; %d records acknowledged, %s lost"
        .formatted(
            service(client), client.path("acknowledged").asInt(0), lost == 0 ? "none" : lost);
  }

  private static String service(JsonNode service) {
    return service.path("layer").asString("")
        + ": downtime "
        + span(service, "secondsWithoutAnswer").orElse("not measured");
  }

  private static Optional<String> span(JsonNode parent, String field) {
    return Optional.of(parent.path(field))
        .filter(JsonNode::isNumber)
        .map(seconds -> Prose.span(Duration.ofMillis(Math.round(seconds.asDouble(0) * 1000))));
  }

  private static Stream<JsonNode> elements(JsonNode parent, String field) {
    return StreamSupport.stream(parent.path(field).spliterator(), false);
  }
}

package io.cairn.view.status;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.diagnostic.Finding.Severity;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster's state as Nagios, Icinga and Checkmk read it from a plugin: one line with performance
 * data after a pipe character, and the state, which is also the exit code (monitoring-plugins.org,
 * Development Guidelines, "Plugin Output" and "Plugin Return Codes").
 */
public record MonitoringLine(State state, String text) {
  /** The service state of a monitoring system. */
  public enum State {
    OK(0),
    WARNING(1),
    CRITICAL(2),
    UNKNOWN(3);

    private final int exitCode;

    State(int exitCode) {
      this.exitCode = exitCode;
    }

    /** The plugin's exit code. */
    public int exitCode() {
      return exitCode;
    }
  }

  /** The state, with space usage and resync progress as performance data. */
  public static MonitoringLine of(Status status) {
    State state = state(status);
    String figures =
        status.shownLayers().stream()
            .flatMap(
                layer ->
                    status.nodesOf(layer).stream()
                        .flatMap(node -> status.state(layer.name(), node).stream()))
            .flatMap(MonitoringLine::figures)
            .collect(Collectors.joining(" "));
    String words = answers(status) ? Verdict.of(status).text() + warnings(status) : silence(status);
    return new MonitoringLine(
        state, line(state, words) + (figures.isEmpty() ? "" : " | " + figures));
  }

  /** The UNKNOWN state, with its reason. */
  public static MonitoringLine unknown(String why) {
    return new MonitoringLine(State.UNKNOWN, line(State.UNKNOWN, why));
  }

  private static String line(State state, String words) {
    // the first '|' starts the performance data, and further lines are shown separately
    String oneLine = words.strip().replaceAll("\\s*\\R\\s*", " ").replace('|', '/');
    return "CAIRN " + state + " - " + oneLine;
  }

  /** Whether anything is known: at least one of the nodes that are shown answers. */
  private static boolean answers(Status status) {
    return status.nodes().stream().anyMatch(status::answered);
  }

  private static State state(Status status) {
    if (!answers(status)) {
      return State.UNKNOWN;
    }
    Health seen = Verdict.seen(status).health();
    if (seen == Health.UNKNOWN && !status.isBeingChanged() && Verdict.isIncomplete(status)) {
      return State.CRITICAL;
    }
    // a running change explains a missing layer, but not a failure: it can take hours
    return status.isBeingChanged() && seen == Health.ABSENT ? State.WARNING : state(seen);
  }

  private static State state(Health health) {
    return switch (health) {
      case OK, BUSY -> State.OK;
      case DEGRADED -> State.WARNING;
      case ABSENT, FAILED -> State.CRITICAL;
      case UNKNOWN -> State.UNKNOWN;
    };
  }

  private static String silence(Status status) {
    return status.cluster().name()
        + ": no node answers: "
        + status.nodes().stream()
            .map(node -> node + ": " + why(status, node))
            .collect(Collectors.joining("; "));
  }

  private static String why(Status status, NodeName node) {
    return status.observed().nodes().get(node) instanceof NodeSurvey.Unreachable(var why, _)
        ? why.lines().findFirst().orElse("")
        : "was not probed";
  }

  /** The warnings of a cluster that is otherwise healthy. */
  private static String warnings(Status status) {
    List<String> titles =
        status.findings().stream()
            .filter(finding -> finding.severity() == Severity.WARNING)
            .map(finding -> finding.place() + ": " + finding.title())
            .toList();
    if (titles.isEmpty() || !Verdict.of(status).isHealthy()) {
      return "";
    }
    String more = titles.size() == 1 ? "" : "; and " + (titles.size() - 1) + " more";
    return "; to look at: " + titles.getFirst() + more;
  }

  /** The performance data; node and layer names contain no characters that labels forbid. */
  private static Stream<String> figures(LayerState state) {
    String label = state.node() + "/" + state.layer();
    return Stream.concat(
        state.fill().map(fill -> "'" + label + "'=" + fill.percent() + "%").stream(),
        state.sync().map(sync -> "'" + label + "_copied'=" + sync.percent() + "%").stream());
  }
}

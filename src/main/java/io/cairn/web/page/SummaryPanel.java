package io.cairn.web.page;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.graph.name.NodeName;
import io.cairn.view.FindingText;
import io.cairn.view.status.Differences;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The verdict, and the figures below it.
 *
 * @param causes the verdict without the cluster's name and health
 * @param fileProblem empty while the cluster file is usable
 */
record SummaryPanel(
    String cluster,
    boolean isLab,
    Badge health,
    String causes,
    String fileProblem,
    List<Tile> tiles) {
  /** A figure, with a link to the section that has the details. */
  record Tile(String section, String title, String value, Badge state) {}

  static SummaryPanel of(LiveState live, String fileProblem, boolean isLab) {
    Status status = live.status();
    Verdict verdict = Verdict.of(status);
    String cluster = status.cluster().name().text();
    String causes =
        verdict
            .text()
            .substring(cluster.length())
            .replaceFirst("^: (" + Verdict.word(verdict.health()) + "(: |$))?", "");
    return new SummaryPanel(
        cluster,
        isLab,
        Badge.of(status.isSilent() ? Health.UNKNOWN : verdict.health()),
        causes,
        fileProblem,
        List.of(nodes(status), layers(status), findings(status), plan(live.differences())));
  }

  /** The same summary with further tiles. */
  SummaryPanel with(List<Tile> more) {
    return new SummaryPanel(
        cluster,
        isLab,
        health,
        causes,
        fileProblem,
        Stream.concat(tiles.stream(), more.stream()).toList());
  }

  private static Tile nodes(Status status) {
    int all = status.cluster().nodes().size();
    Set<NodeName> missing = status.observed().unreachable().keySet();
    long silent = missing.stream().filter(node -> !status.isSlow(node)).count();
    Badge alive =
        missing.isEmpty()
            ? Badge.of(Health.OK, "all answer")
            : Badge.of(Health.UNKNOWN, missing.size() + " slow");
    return new Tile(
        "nodes",
        "Nodes",
        (all - missing.size()) + " / " + all,
        silent == 0 ? alive : Badge.of(Health.FAILED, silent + " unreachable"));
  }

  private static Tile layers(Status status) {
    int all = status.cluster().layers().size();
    List<LayerState> affected =
        status.layers().stream().filter(state -> state.health() != Health.OK).toList();
    long count = affected.stream().map(LayerState::layer).distinct().count();
    return new Tile(
        "stack",
        "Healthy layers",
        (all - count) + " / " + all,
        affected.stream()
            .map(LayerState::health)
            .max(Comparator.naturalOrder())
            .map(worst -> Badge.of(worst, "worst: " + Verdict.word(worst)))
            .orElseGet(() -> Badge.of(Health.OK, "on all nodes")));
  }

  private static Tile findings(Status status) {
    Health worst =
        status.findings().stream()
            .map(FindingsPanel::health)
            .max(Comparator.naturalOrder())
            .orElse(Health.OK);
    return new Tile(
        "findings",
        "Findings",
        String.valueOf(status.findings().size()),
        Badge.of(worst, FindingText.count(status.findings())));
  }

  private static Tile plan(Differences differences) {
    boolean isKnown = differences.known() == Differences.Knowledge.PLANNED;
    Badge known =
        differences.isEmpty()
            ? Badge.of(Health.OK, "nothing to do")
            : Badge.of(Health.DEGRADED, "not applied yet");
    return new Tile(
        "plan",
        "Pending steps",
        isKnown ? String.valueOf(differences.steps().size()) : "–",
        isKnown ? known : Badge.of(Health.UNKNOWN, "an error prevents planning"));
  }
}

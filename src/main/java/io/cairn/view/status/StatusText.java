package io.cairn.view.status;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.fact.SystemFacts;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.view.FindingText;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.Table;
import io.cairn.view.terminal.Table.Cell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text view of a cluster's state: a verdict, the nodes, a table of every layer on every node,
 * and the problems in words. On a narrow screen the table has less detail, but the problems are
 * complete.
 */
public final class StatusText {
  private static final String BELOW_NODE = "   ";

  private final Status status;
  private final Screen screen;

  private StatusText(Status status, Screen screen) {
    this.status = status;
    this.screen = screen;
  }

  /** The complete view. */
  public static String of(Status status, Screen screen) {
    return String.join("\n", new StatusText(status, screen).lines()) + "\n";
  }

  /** The level of detail of the table's cells. */
  private enum Detail {
    ALL,
    WITHOUT_BARS,
    ROLE_AND_FIGURES,
    FIGURES,
    MARK
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>();
    Verdict verdict = Verdict.of(status);
    Prose.wrap(verdict.text(), screen.width()).stream()
        .map(line -> screen.paint(verdict.isHealthy() ? Color.GOOD : ink(verdict.health()), line))
        .forEach(lines::add);
    lines.add("");
    lines.addAll(nodes());
    lines.add("");
    lines.addAll(layers());
    lines.addAll(lags());
    lines.addAll(backups());
    lines.addAll(rehearsals());
    List<String> wrong = wrong();
    if (!wrong.isEmpty()) {
      lines.add("");
      lines.addAll(wrong);
    }
    return lines;
  }

  private List<String> lags() {
    List<String> lines =
        status.shownLayers().stream()
            .flatMap(
                layer ->
                    status.nodesOf(layer).stream()
                        .flatMap(node -> status.state(layer.name(), node).stream()))
            .flatMap(state -> state.lag().map(lag -> state.layer() + " on " + lag.words()).stream())
            .flatMap(text -> Prose.wrap(text, screen.width()).stream())
            .toList();
    return lines.isEmpty() ? lines : Stream.concat(Stream.of(""), lines.stream()).toList();
  }

  /** A failed one stands below its node. */
  private List<String> rehearsals() {
    List<String> lines =
        status.aspects().stream()
            .filter(it -> it.isRehearsal() && it.health() == Health.OK)
            .map(it -> "%s on %s: %s".formatted(it.aspect(), it.node(), it.detail()))
            .flatMap(text -> Prose.wrap(text, screen.width()).stream())
            .toList();
    return lines.isEmpty() ? lines : Stream.concat(Stream.of(""), lines.stream()).toList();
  }

  private List<String> backups() {
    List<String> lines = new ArrayList<>();
    status.aspects().stream()
        .filter(aspect -> aspect.aspect().equals(NodeState.BACKUP))
        .flatMap(
            aspect ->
                Prose.wrapList(
                    "backed up from " + aspect.node() + ": " + aspect.detail(), screen.width())
                    .stream())
        .forEach(lines::add);
    if (!lines.isEmpty()) {
      lines.addFirst("");
    }
    return lines;
  }

  private List<String> nodes() {
    Table whole =
        new Table(
            status.nodes().stream().map(node -> node(node, aspects(node, _ -> true))).toList());
    if (whole.width() <= screen.width()) {
      return whole.lines(screen);
    }
    List<String> heads =
        new Table(status.nodes().stream().map(node -> node(node, "")).toList()).lines(screen);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < heads.size(); i++) {
      lines.add(heads.get(i));
      NodeName node = status.nodes().get(i);
      String amiss = aspects(node, aspect -> aspect.health() != Health.OK);
      if (status.answered(node) && !amiss.isEmpty()) {
        Prose.wrapList(amiss, screen.width() - BELOW_NODE.length()).stream()
            .map(line -> BELOW_NODE + screen.paint(Color.FAINT, line))
            .forEach(lines::add);
      }
    }
    return lines;
  }

  private List<Cell> node(NodeName node, String aspects) {
    return switch (status.observed().nodes().get(node)) {
      case NodeSurvey.Answered(var facts) ->
          List.of(
              mark(aspectHealth(node)),
              Cell.of(node.text()),
              Cell.of(facts.system().system()),
              Cell.of(clock(facts.system()) + (status.isSlow(node) ? ", slow" : "")),
              new Cell(Color.FAINT, aspects));
      case NodeSurvey.Unreachable(var why, _) ->
          List.of(
              mark(Health.FAILED),
              Cell.of(node.text()),
              new Cell(Color.BAD, "does not answer: " + firstLine(why)));
      case null -> List.of(mark(Health.UNKNOWN), Cell.of(node.text()), Cell.of("was not probed"));
    };
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElse("");
  }

  /** As in {@code clock 12 ms ahead}, relative to the host that runs Cairn. */
  private static String clock(SystemFacts system) {
    Duration ahead = system.ahead();
    Duration apart = ahead.abs();
    String amount = apart.toSeconds() == 0 ? apart.toMillis() + " ms" : Prose.span(apart);
    return "clock " + amount + (ahead.isNegative() ? " behind" : " ahead");
  }

  private Health aspectHealth(NodeName node) {
    return status.aspects().stream()
        .filter(aspect -> aspect.node().equals(node))
        .map(NodeState::health)
        .max(Health::compareTo)
        .orElse(Health.OK);
  }

  private String aspects(NodeName node, Predicate<NodeState> shown) {
    return status.aspects().stream()
        .filter(aspect -> aspect.node().equals(node))
        .filter(shown)
        .map(
            aspect ->
                aspect.health() == Health.OK
                    ? aspect.aspect()
                    : aspect.aspect() + ": " + aspect.detail())
        .collect(Collectors.joining(", "));
  }

  private List<String> layers() {
    List<NodeName> nodes = status.nodes();
    Detail detail =
        Stream.of(Detail.values())
            .filter(each -> table(nodes, each).width() <= screen.width())
            .findFirst()
            .orElse(Detail.MARK);
    List<String> lines = new ArrayList<>(fitting(nodes, detail));
    if (detail == Detail.MARK && status.layers().stream().anyMatch(s -> s.fill().isPresent())) {
      lines.add(screen.paint(Color.FAINT, "%: space used; for a DRBD resource, resync progress"));
    }
    List<String> more =
        switch (detail) {
          case ALL, WITHOUT_BARS -> List.of();
          case ROLE_AND_FIGURES, FIGURES, MARK -> new PoolsAndCaches(status, screen).lines();
        };
    if (!more.isEmpty()) {
      lines.add("");
      lines.addAll(more);
    }
    return lines;
  }

  /** The table, split so that each part's nodes fit side by side on the screen. */
  private List<String> fitting(List<NodeName> nodes, Detail detail) {
    Table table = table(nodes, detail);
    if (table.width() <= screen.width() || nodes.size() == 1) {
      return table.lines(screen);
    }
    int half = nodes.size() / 2;
    List<String> lines = new ArrayList<>(fitting(nodes.subList(0, half), detail));
    lines.add("");
    lines.addAll(fitting(nodes.subList(half, nodes.size()), detail));
    return lines;
  }

  private Table table(List<NodeName> nodes, Detail detail) {
    List<List<Cell>> rows = new ArrayList<>();
    List<Cell> header = new ArrayList<>(List.of(Cell.of("layer"), Cell.of("type")));
    for (NodeName node : nodes) {
      header.add(new Cell(Color.STRONG, node.text()));
      header.add(Cell.of(""));
    }
    rows.add(header);
    for (LayerTree.Line line : LayerTree.of(status.cluster(), status.shownLayers())) {
      List<Cell> row = new ArrayList<>();
      row.add(Cell.of("  ".repeat(line.depth()) + line.layer().name()));
      row.add(new Cell(Color.FAINT, line.layer().typeName()));
      nodes.forEach(node -> row.addAll(cells(line.layer(), node, detail)));
      rows.add(row);
    }
    return new Table(rows);
  }

  private List<Cell> cells(Layer layer, NodeName node, Detail detail) {
    if (!status.cluster().nodesOf(layer).contains(node)) {
      return List.of(Cell.of(""), Cell.of(""));
    }
    return status
        .state(layer.name(), node)
        .map(
            state ->
                List.of(
                    new Cell(ink(state.health()), markAndRole(state, detail)),
                    Cell.of(figures(state, detail))))
        .orElseGet(() -> List.of(mark(Health.UNKNOWN), Cell.of("")));
  }

  private Cell mark(Health health) {
    return new Cell(ink(health), screen.glyphs().mark(health));
  }

  private String markAndRole(LayerState state, Detail detail) {
    String mark = screen.glyphs().mark(state.health());
    return switch (detail) {
      case ALL, WITHOUT_BARS, ROLE_AND_FIGURES -> (mark + " " + state.role()).stripTrailing();
      case FIGURES -> mark;
      // resync progress and usage are shown even on the narrowest screen: they fit below the node's
      // name
      case MARK ->
          state
              .sync()
              .map(LayerState.Sync::percent)
              .or(() -> state.fill().map(LayerState.Fill::percent))
              .map(percent -> mark + " " + percent + " %")
              .orElse(mark);
    };
  }

  private String figures(LayerState state, Detail detail) {
    String sync = state.sync().map(Verdict::amounts).orElse("");
    String full = state.fill().map(fill -> fill.percent() + " % full").orElse("");
    String rate =
        state.fill().flatMap(LayerState.Fill::pace).map(LayerState.Pace::sentence).orElse("");
    Stream<String> parts =
        switch (detail) {
          case ALL -> Stream.of(state.detail(), sync, state.fill().map(this::bar).orElse(""), rate);
          case WITHOUT_BARS -> Stream.of(state.detail(), sync, full, rate);
          case ROLE_AND_FIGURES, FIGURES ->
              Stream.of(state.sync().map(s -> s.percent() + " %").orElse(""), full);
          case MARK -> Stream.of();
        };
    return parts.filter(part -> !part.isBlank()).collect(Collectors.joining(", "));
  }

  private String bar(LayerState.Fill fill) {
    return screen.glyphs().bar(fill.percent(), 8)
        + String.format(Locale.ROOT, " %d %% of ", fill.percent())
        + fill.total();
  }

  private List<String> wrong() {
    List<String> lines = new ArrayList<>();
    if (status.isBeingChanged()) {
      // the change may be waiting for this resync
      Verdict.copying(status)
          .flatMap(sentence -> Prose.wrap(sentence, screen.width()).stream())
          .forEach(lines::add);
      lines.add(
          "Differences from the cluster file may be transient; check again when the change has finished.");
    } else if (Verdict.isNotBuilt(status)) {
      lines.add("'cairn plan' shows what would be built, 'cairn apply' builds it.");
    } else {
      Verdict.unexplained(status)
          .flatMap(sentence -> Prose.wrap(sentence, screen.width()).stream())
          .forEach(lines::add);
    }
    String findings = FindingText.of(status.findings(), screen);
    if (!findings.isEmpty()) {
      lines.addAll(lines.isEmpty() ? List.of() : List.of(""));
      lines.addAll(findings.lines().toList());
    }
    return lines;
  }

  public static Color ink(Health health) {
    return switch (health) {
      case OK -> Color.GOOD;
      case BUSY, DEGRADED, ABSENT, UNKNOWN -> Color.CAREFUL;
      case FAILED -> Color.BAD;
    };
  }
}

package io.cairn.view.plan;

import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.view.LayerWords;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The text view of a plan, one line per step: {@code +} creates, {@code ~} changes, {@code -}
 * destroys, {@code !} interrupts a service. Each line has its nodes and reason. Steps are grouped
 * by layer, bottom up, or top down if all are removals. Long lines are wrapped, never cut: the
 * operator must be able to read what they approve.
 */
public final class PlanText {
  private static final String INDENT = "  ";

  private final Plan plan;
  private final Cluster cluster;
  private final Screen screen;
  private final int nodesWidth;

  private PlanText(Plan plan, Cluster cluster, Screen screen) {
    this.plan = plan;
    this.cluster = cluster;
    this.screen = screen;
    this.nodesWidth =
        StepFold.of(plan.steps().stream()).stream()
            .mapToInt(fold -> Prose.length(fold.nodes()))
            .filter(width -> width <= screen.width() * 2 / 5)
            .max()
            .orElse(0);
  }

  /** The plan, ending with a summary. */
  public static String of(Plan plan, Cluster cluster, Screen screen) {
    return String.join("\n", new PlanText(plan, cluster, screen).lines()) + "\n";
  }

  /** The selected part of a plan, with a summary of the steps left out. */
  public static String of(Planner.Result planned, Cluster cluster, Screen screen) {
    return shown(planned, of(planned.plan(), cluster, screen), cluster, screen);
  }

  /** The selected part in execution order, with every command, guard, check and file. */
  public static String withCommands(Planner.Result planned, Cluster cluster, Screen screen) {
    return shown(planned, withCommands(planned.plan(), cluster, screen), cluster, screen);
  }

  private static String shown(Planner.Result planned, String all, Cluster cluster, Screen screen) {
    if (planned.selection().isAll()) {
      return planned.plan().isEmpty() && !planned.findings().isEmpty()
          ? screen.paint(
                  Color.CAREFUL, cluster.name() + ": nothing to do, but see the findings above")
              + "\n"
          : all;
    }
    String nothing =
        screen.paint(Color.GOOD, cluster.name() + ": nothing to do in the selected part") + "\n";
    return (planned.plan().isEmpty() ? nothing : all) + PartialPlanText.of(planned, screen);
  }

  /** The plan in the order of its execution, with every command, guard, check and file. */
  public static String withCommands(Plan plan, Cluster cluster, Screen screen) {
    if (plan.isEmpty()) {
      return of(plan, cluster, screen);
    }
    List<String> lines = new ArrayList<>(new PlanCommands(plan, screen).lines());
    lines.add(summary(plan, cluster, screen));
    return String.join("\n", lines) + "\n";
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>();
    groups()
        .forEach(
            (subject, steps) -> {
              lines.add(heading(subject));
              Set<List<String>> shown = new HashSet<>();
              for (StepFold fold : StepFold.of(steps.stream())) {
                lines.addAll(stepLines(fold));
                if (shown.add(fold.first().diff())) {
                  diff(fold.first(), screen).forEach(line -> lines.add(INDENT.repeat(3) + line));
                }
              }
            });
    if (!lines.isEmpty()) {
      lines.add("");
    }
    lines.add(summary(plan, cluster, screen));
    return lines;
  }

  private static String summary(Plan plan, Cluster cluster, Screen screen) {
    if (plan.isEmpty()) {
      return screen.paint(Color.GOOD, cluster.name() + ": nothing to do, all is as declared");
    }
    String sentence = cluster.name() + ": " + PlanSummary.of(plan).sentence();
    return Prose.wrap(sentence, screen.width()).stream()
        .map(line -> screen.paint(Color.STRONG, line))
        .collect(Collectors.joining("\n"));
  }

  /** Steps by their layer; all settings of nodes are one group, before the layers. */
  private Map<Optional<LayerName>, List<Step>> groups() {
    boolean down = plan.steps().stream().allMatch(step -> step.mark() == PlanSymbol.DESTROY);
    Comparator<Step> byRank = Comparator.comparingInt(step -> rank(step.subject()));
    return plan.steps().stream()
        .sorted(down ? byRank.reversed() : byRank)
        .collect(
            Collectors.groupingBy(
                step -> layerOf(step.subject()), LinkedHashMap::new, Collectors.toList()));
  }

  private static Optional<LayerName> layerOf(Subject subject) {
    return switch (subject) {
      case Subject.OfNode _ -> Optional.empty();
      case Subject.OfLayer(var layer) -> Optional.of(layer);
    };
  }

  private int rank(Subject subject) {
    return switch (subject) {
      case Subject.OfNode _ -> -1;
      case Subject.OfLayer(var name) -> {
        Layer layer = cluster.layers().get(name);
        yield layer == null ? Integer.MAX_VALUE : cluster.bottomUp().indexOf(layer);
      }
    };
  }

  private String heading(Optional<LayerName> name) {
    String about =
        name.map(cluster.layers()::get)
            .map(layer -> "  " + LayerWords.typeAndPlace(layer, cluster))
            .orElse("");
    return screen.paint(Color.STRONG, name.map(LayerName::text).orElse("nodes")) + about;
  }

  /** A list of nodes that is too wide for its column stands above the step's text. */
  private List<String> stepLines(StepFold fold) {
    String head = INDENT + signs(fold.first()) + " ";
    if (Prose.length(fold.nodes()) <= nodesWidth) {
      return stepLines(fold, head, fold.nodes());
    }
    int indent = Prose.length(head);
    List<String> nodes =
        Prose.wrap(fold.nodes(), screen.width() - indent).stream()
            .map(line -> screen.paint(Color.FAINT, line))
            .toList();
    List<String> lines =
        new ArrayList<>(hang(screen.paint(ink(fold.first()), head), nodes, indent));
    lines.addAll(stepLines(fold, " ".repeat(indent), ""));
    return lines;
  }

  private List<String> stepLines(StepFold fold, String head, String column) {
    Step step = fold.first();
    String nodes = Prose.pad(column, nodesWidth) + " ";
    String intent = Prose.clause(step.intent());
    String why = fold.why();
    String between = " " + screen.glyphs().dash() + " ";
    int indent = Prose.length(head) + Prose.length(nodes);
    int available = screen.width() - indent;
    String painted = screen.paint(ink(step), head) + screen.paint(Color.FAINT, nodes);
    if (why.isEmpty()) {
      return hang(painted, Prose.wrap(intent, available), indent);
    }
    if (Prose.length(intent + between + why) <= available) {
      return List.of(painted + intent + screen.paint(Color.FAINT, between + why));
    }
    List<String> texts = new ArrayList<>(Prose.wrap(intent, available));
    Prose.wrap(why, available - between.length()).stream()
        .map(line -> screen.paint(Color.FAINT, " ".repeat(between.length()) + line))
        .forEach(texts::add);
    return hang(painted, texts, indent);
  }

  /** The step's changes to files. Their lines are not wrapped, since line breaks matter in them. */
  static List<String> diff(Step step, Screen screen) {
    return step.diff().stream()
        .map(
            line ->
                line.startsWith("/")
                    ? line
                    : screen.paint(
                        line.startsWith("+")
                            ? Color.GOOD
                            : line.startsWith("-") ? Color.BAD : Color.FAINT,
                        INDENT + line))
        .toList();
  }

  private static List<String> hang(String head, List<String> texts, int indent) {
    List<String> lines = new ArrayList<>();
    for (String text : texts) {
      lines.add((lines.isEmpty() ? head : " ".repeat(indent)) + text);
    }
    return lines;
  }

  public static String signs(Step step) {
    return step.mark().sign() + (step.effect() == Effect.DISRUPTIVE ? "!" : " ");
  }

  static Color ink(Step step) {
    return switch (step.mark()) {
      case CREATE -> step.effect() == Effect.DISRUPTIVE ? Color.CAREFUL : Color.GOOD;
      case CHANGE -> Color.CAREFUL;
      case DESTROY -> Color.BAD;
    };
  }
}

package io.cairn.view.plan;

import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.run.RunEvent;
import io.cairn.run.StepResult;
import io.cairn.shell.Reply;
import io.cairn.view.plan.Progress.Running;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Glyphs;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The live view of a run. Without a terminal, every event is one line ({@link #line}). On a
 * terminal only finished steps remain as lines ({@link #ended}); below them a panel ({@link
 * #panel}) shows each node's current step. {@link #erase} removes the panel before it is redrawn.
 */
public final class ProgressText {
  private static final int BAR = 20;

  /** Lines that have scrolled off the screen cannot be erased. */
  private static final int PREVIEW_LINES = 12;

  private ProgressText() {}

  /** One event, for a log or a pipe. */
  public static String line(RunEvent event, Progress after, Screen screen) {
    Glyphs glyphs = screen.glyphs();
    return switch (event) {
      case RunEvent.Started(var step) -> "  " + glyphs.of("…", "..") + " " + about(step) + "\n";
      case RunEvent.Progressed(var step, var text) ->
          "    " + step.node() + " " + step.subject().word() + ": " + text.strip() + "\n";
      case RunEvent.Ended end -> ended(end, after, screen);
    };
  }

  /** A finished step, as in {@code ✔ node1 r0: Create the metadata 1.2 s [12/34]}. */
  public static String ended(RunEvent.Ended end, Progress after, Screen screen) {
    Glyphs glyphs = screen.glyphs();
    String mark =
        switch (end.result()) {
          case StepResult.Done _ -> screen.paint(Color.GOOD, glyphs.of("✔", "ok"));
          case StepResult.Refused _ -> screen.paint(Color.BAD, glyphs.of("✖", "XX") + " refused:");
          case StepResult.Failed _ -> screen.paint(Color.BAD, glyphs.of("✖", "XX") + " failed:");
          case StepResult.Unproved _ ->
              screen.paint(Color.BAD, glyphs.of("✖", "XX") + " without effect:");
          case StepResult.Unknown _ ->
              screen.paint(Color.BAD, glyphs.of("?", "??") + " connection lost:");
        };
    String figures =
        "  " + Prose.span(end.took()) + "  [" + after.ended() + "/" + after.total() + "]";
    return "  " + mark + " " + about(end.step()) + screen.paint(Color.FAINT, figures) + "\n";
  }

  private static String about(Step step) {
    return step.node() + " " + step.subject().word() + ": " + Prose.clause(step.intent());
  }

  /**
   * The progress panel, cut to the screen's width: a progress bar, then each busy node with its
   * step, elapsed time and latest message.
   *
   * @param now counted from the start of the run
   */
  public static String panel(Progress progress, Duration now, Screen screen) {
    List<String> lines = new ArrayList<>();
    int percent = progress.total() == 0 ? 100 : progress.ended() * 100 / progress.total();
    lines.add(
        screen.glyphs().bar(percent, BAR)
            + " %d of %d steps, %s, %d left"
                .formatted(progress.ended(), progress.total(), Prose.span(now), progress.left()));
    progress.running().values().forEach(running -> lines.add(busy(running, now, screen)));
    StringBuilder panel = new StringBuilder();
    lines.forEach(
        line ->
            panel.append(Prose.keepStart(line, screen.width() - 1, screen.glyphs())).append('\n'));
    return panel.toString();
  }

  /** The first results of a running survey, for the live area. */
  public static String previews(Map<NodeName, String> lines, Screen screen) {
    return lines.entrySet().stream()
        .flatMap(
            line ->
                Prose.wrapList(line.getKey() + ": " + line.getValue(), screen.width() - 1).stream())
        .limit(PREVIEW_LINES)
        .map(line -> Prose.keepStart(line, screen.width() - 1, screen.glyphs()) + "\n")
        .collect(Collectors.joining());
  }

  /** The survey's progress, as in {@code asking node1, node2, 3 s}; empty for the first second. */
  public static String asking(String nodes, Duration now, Screen screen) {
    // do not flash a line for a survey that finishes at once
    return now.toSeconds() == 0
        ? ""
        : Prose.keepStart(
                "surveying " + nodes + ", " + elapsed(now), screen.width() - 1, screen.glyphs())
            + "\n";
  }

  /** The notice that the survey waits for units, which also start long after the boot. */
  public static String booting(NodeName node, List<String> units) {
    String more = units.size() > 1 ? " and " + (units.size() - 1) + " more" : "";
    return "%s is still starting %s%s: waiting 3 min at most"
        .formatted(node, units.getFirst(), more);
  }

  /** As in {@code node1 r0 (Bring it up, 12 s), node2 r1 (Bring it up, 3 s)}; for a sentence. */
  public static String running(Progress progress, Duration now) {
    return progress.running().isEmpty()
        ? "nothing"
        : progress.running().values().stream()
            .map(
                running ->
                    "%s %s (%s, %s)"
                        .formatted(
                            running.step().node(),
                            running.step().subject().word(),
                            Prose.clause(running.step().intent()),
                            elapsed(now.minus(running.since()))))
            .collect(Collectors.joining(", "));
  }

  /** The commands that a step is about to run, each line prefixed with its node. */
  public static String commands(Step step) {
    return step.commands().stream()
        .flatMap(command -> command.shown().strip().lines())
        .map(line -> "      " + step.node() + "# " + line + "\n")
        .collect(Collectors.joining());
  }

  /** The output of the step's commands, standard error last. */
  public static String output(Step step, Reply reply) {
    return (reply.out() + "\n" + reply.err())
        .lines()
        .filter(line -> !line.isBlank())
        .map(line -> "      " + step.node() + "> " + line + "\n")
        .collect(Collectors.joining());
  }

  private static String elapsed(Duration time) {
    long seconds = Math.max(0, time.toSeconds());
    return seconds < 60 ? seconds + " s" : Prose.span(Duration.ofSeconds(seconds));
  }

  /** The step's progress message comes before its title, so that it is not cut off. */
  private static String busy(Running running, Duration now, Screen screen) {
    Step step = running.step();
    String elapsed = elapsed(now.minus(running.since()));
    String said = running.said().map(text -> text + " " + screen.glyphs().dash() + " ").orElse("");
    return "  %s %s  %s  %s%s"
        .formatted(step.node(), step.subject().word(), elapsed, said, Prose.clause(step.intent()));
  }

  /** The control sequence (ECMA-48 CPL and ED) that erases a panel from the terminal. */
  public static String erase(String panel) {
    long lines = panel.lines().count();
    return lines == 0 ? "" : "\u001b[" + lines + "F\u001b[J";
  }
}

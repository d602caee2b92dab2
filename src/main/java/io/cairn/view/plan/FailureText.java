package io.cairn.view.plan;

import io.cairn.contract.step.Step;
import io.cairn.graph.unit.Plural;
import io.cairn.run.RunEvent;
import io.cairn.run.Runner;
import io.cairn.run.StepResult;
import io.cairn.shell.Reply;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.ArrayList;
import java.util.List;

/**
 * The report of a failed run: the step, node, command and output, the likely cause, the next
 * action, and the state left behind.
 */
public final class FailureText {
  /** The end of the output usually has the error; the journal keeps the full output. */
  private static final int LAST_LINES = 20;

  /** A longer script would push the step's name off the screen. */
  private static final int LONGEST_COMMAND = 12;

  private FailureText() {}

  /** Every failed step, and what remains of the plan; empty if none failed. */
  public static String of(Runner.Report report, Screen screen) {
    if (report.failures().isEmpty()) {
      return "";
    }
    List<String> lines = new ArrayList<>();
    for (RunEvent.Ended end : report.failures()) {
      lines.addAll(failure(end, screen));
      lines.add("");
    }
    int done = report.ended().size() - report.failures().size();
    String rest =
        Plural.of(done, "step")
            + " done before, "
            + report.notStarted().size()
            + " not started. Fix the cause and run the same command again: completed steps are not repeated.";
    lines.addAll(Prose.wrap(rest, screen.width()));
    return String.join("\n", lines) + "\n";
  }

  private static List<String> failure(RunEvent.Ended end, Screen screen) {
    Step step = end.step();
    List<String> lines = new ArrayList<>();
    String title = step.node() + ": " + Prose.clause(step.intent());
    lines.add(screen.paint(Color.BAD, "failed") + " " + screen.paint(Color.STRONG, title));
    lines.add("  step     " + step.id() + ", after " + Prose.span(end.took()));
    switch (end.result()) {
      case StepResult.Done _ -> {}
      case StepResult.Refused(var guard, var reply) -> {
        field(lines, "refused", "precondition not met: " + guard);
        reply(lines, reply, screen);
        field(lines, "state", "this step changed nothing");
        field(lines, "do", "inspect the node; 'cairn plan' shows a plan for its current state");
      }
      case StepResult.Failed(var command, var reply) -> {
        field(lines, "command", abridged(command));
        reply(lines, reply, screen);
        field(lines, "state", "the step's earlier commands took effect");
        field(lines, "do", "fix the cause, then run the same command again");
      }
      case StepResult.Unproved(var check, var reply) -> {
        field(lines, "verified", "postcondition not met: " + check);
        reply(lines, reply, screen);
        field(lines, "state", "the step's commands ran, but did not have the expected effect");
        field(lines, "do", "see 'cairn status', then run the same command again");
      }
      case StepResult.Unknown(var why) -> {
        field(lines, "lost", why);
        field(lines, "state", "unknown: the node may have run all, some or none of the step");
        field(lines, "do", "check 'cairn status', then run the same command again");
      }
    }
    return lines;
  }

  private static String abridged(String command) {
    long count = command.lines().count();
    return count <= LONGEST_COMMAND
        ? command
        : "a script of " + count + " lines; the journal beside the cluster file has it";
  }

  private static void reply(List<String> lines, Reply reply, Screen screen) {
    field(lines, "exit", exit(reply.exit()));
    List<String> output =
        (reply.out() + "\n" + reply.err()).lines().filter(line -> !line.isBlank()).toList();
    int from = Math.max(0, output.size() - LAST_LINES);
    String border = screen.glyphs().of("│ ", "| ");
    String text = String.join("\n", Prose.indent(String.join("\n", output), border));
    if (!output.isEmpty()) {
      field(lines, "output", String.join("\n", text.lines().skip(from).toList()));
    }
    LikelyCause.of(reply)
        .ifPresent(
            cause -> {
              field(lines, "likely", cause.text());
              field(lines, "try", cause.remedy());
            });
  }

  /** A shell reports a fatal signal as an exit status above 128 (POSIX sh, 2.8.2). */
  private static String exit(int status) {
    return status > 128 && status < 165
        ? "signal " + (status - 128)
        : "status " + status + (status == 127 ? ": a command is not installed" : "");
  }

  private static void field(List<String> lines, String label, String text) {
    String shown = label;
    for (String line : text.stripTrailing().lines().toList()) {
      lines.add(("  " + Prose.pad(shown, 9) + line).stripTrailing());
      shown = "";
    }
  }
}

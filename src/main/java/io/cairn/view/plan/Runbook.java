package io.cairn.view.plan;

import io.cairn.contract.step.Action;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.node.Node;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.shell.Shell;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A plan as a Markdown document that an administrator can follow without Cairn. Each step has its
 * node, reason, preconditions, exact commands and postconditions, the same ones that {@code cairn
 * apply} runs. It contains no secret, only the commands that generate and copy one.
 */
public final class Runbook {
  private static final String PREPARATION =
      """
      export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
      progress() { printf '%s\\n' "$*"; }
      """;

  private static final String STATUS = "echo \"exit status $?\"\n";

  private final Plan plan;
  private final String part;
  private final Cluster cluster;
  private final RunbookSteps steps;
  private final StringBuilder text = new StringBuilder();

  private Runbook(Plan plan, String part, Cluster cluster) {
    this.plan = plan;
    this.part = part;
    this.cluster = cluster;
    this.steps = RunbookSteps.of(plan);
  }

  /** The whole document. */
  public static String of(Plan plan, Cluster cluster) {
    return new Runbook(plan, "", cluster).document();
  }

  /** The document for the selected part of a plan, with a note on the steps left out. */
  public static String of(Planner.Result planned, Cluster cluster) {
    // no wrapping: the Markdown viewer does that
    String part = PartialPlanText.of(planned, Screen.plain(Integer.MAX_VALUE));
    return new Runbook(planned.plan(), part, cluster).document();
  }

  private String document() {
    line("# Runbook of " + cluster.name());
    if (plan.isEmpty()) {
      line(
          "There is nothing to do: all "
              + (part.isEmpty() ? "" : "chosen ")
              + "is as the cluster file says.");
      line(part);
      return text.toString();
    }
    line(PlanSummary.of(plan).sentence() + ".");
    line(part);
    introduction();
    for (int i = 0; i < steps.folds().size(); i++) {
      step(i + 1, steps.folds().get(i));
    }
    line("## At the end");
    line(
        "Every check above holds. `cairn plan` now finds nothing "
            + (part.isEmpty() ? "" : "of this ")
            + "to do; without Cairn, go through"
            + " the checks once more from the first step to the last.");
    return text.toString();
  }

  private void introduction() {
    line("## Before you begin");
    String logins =
        cluster.nodes().values().stream()
            .map(node -> "- " + node.name() + ": `" + Shell.join(window(node)) + "`")
            .collect(Collectors.joining("\n"));
    line("Log in as root, in one terminal per node:\n\n" + logins);
    line("In each terminal, run once:");
    fenced(PREPARATION);
    line(
        """
        Then run the steps in order, pasting each block as a whole. Each block ends by printing
        `exit status 0`. Stop on any other status:

        - The last line above it begins with `only if:` - a precondition is not met, and nothing
          was changed. The node's state differs from the one that this runbook was written for:
          investigate, then generate a new runbook.
        - A command failed: the commands before it took effect. Fix the reported error, then run the
          whole block again.
        - The last line above it begins with `verify:` - the commands ran, but did not have the expected
          effect. Do not continue; later steps depend on this one.

        After an interruption, repeat the interrupted step.""");
  }

  private void step(int number, StepFold fold) {
    Step step = fold.first();
    line("## " + number + ". " + Prose.clause(step.intent()));
    line(about(fold));
    if (fold.steps().stream().anyMatch(Runbook::needsNewLogin)) {
      line(
          "**Log in again first**, in a second terminal, and continue there: only a new login proves that the node is"
              + " reachable after the network change. Keep the old session open until this step is done.");
    }
    action(step);
    if (!step.checks().isEmpty()) {
      line("Verify:");
      fenced(block("verify", step.checks(), List.of()));
    }
  }

  private String about(StepFold fold) {
    List<String> lines = new ArrayList<>();
    String nodes =
        fold.steps().stream()
            .map(one -> "**" + one.node() + "**")
            .collect(Collectors.joining(", then on "));
    lines.add("- On " + nodes + ".");
    if (!fold.why().isEmpty()) {
      lines.add("- Why: " + fold.why() + ".");
    }
    String before = steps.before(fold, plan);
    if (!before.isEmpty()) {
      lines.add("- Needs step " + before + ".");
    }
    for (Guard guard : fold.first().guards()) {
      lines.add("- Only if: " + Prose.clause(guard.what()) + ".");
    }
    switch (fold.first().effect()) {
      case SAFE -> {}
      case DISRUPTIVE -> lines.add("- **Interrupts a running service.**");
      case DESTRUCTIVE ->
          lines.add(
              "- **On a wrong target this loses data:** never run it without its preconditions.");
    }
    return String.join("\n", lines);
  }

  private static boolean needsNewLogin(Step step) {
    return step.needs().contains(Condition.newConnection(step.node()));
  }

  private void action(Step step) {
    switch (step.action()) {
      case Action.Run(var commands) -> {
        line("Run:");
        fenced(block("only if", step.guards(), commands));
      }
      case Action.Upload upload -> {
        line(
            "Copy a secret to %s. Run this in the directory of the cluster file; the secret passes"
                    .formatted(step.node())
                + " through the pipe and is never displayed. Its file must be UTF-8 with LF line ends:");
        fenced(
            upload.secret().byHand()
                + " |\n  "
                + remote(step.node(), upload.write())
                + "\n"
                + STATUS);
      }
      case Action.Carry(var from, var read, var write) -> {
        if (!step.guards().isEmpty()) {
          line("Check first:");
          fenced(block("only if", step.guards(), List.of()));
        }
        line(
            "Copy data from %s to %s. Run this on a host that can log in to both; the data"
                    .formatted(from, step.node())
                + " passes through the pipe and is never displayed:");
        fenced(remote(from, read) + " |\n  " + remote(step.node(), write) + "\n" + STATUS);
      }
    }
  }

  private String remote(NodeName name, Command command) {
    Node node = cluster.node(name);
    List<String> argv = new ArrayList<>(login(node));
    String script = "set -eu\n" + command.toShell();
    // the standard streams belong to the pipe, so sudo cannot prompt
    argv.add(needsSudo(node) ? Shell.join(List.of("sudo", "-n", "sh", "-c", script)) : script);
    return Shell.join(argv);
  }

  private static boolean needsSudo(Node node) {
    return node.ssh().user().filter(user -> !user.equals("root")).isPresent();
  }

  private static List<String> window(Node node) {
    List<String> argv = new ArrayList<>(login(node));
    if (needsSudo(node)) {
      argv.add(1, "-t");
      argv.addAll(List.of("sudo", "-i"));
    }
    return argv;
  }

  private static List<String> login(Node node) {
    SshTarget ssh = node.ssh();
    List<String> argv = new ArrayList<>(List.of("ssh"));
    ssh.port().ifPresent(port -> argv.addAll(List.of("-p", port.toString())));
    argv.add(ssh.user().map(user -> user + "@").orElse("") + ssh.host());
    return argv;
  }

  /**
   * Preconditions and commands as one block, so that the commands cannot be run without the
   * preconditions. It runs in its own shell, so that the first failure does not end the login, and
   * without standard input, as under Cairn, so that no command waits for an answer.
   */
  private static String block(String word, List<Guard> guards, List<Command> commands) {
    if (guards.isEmpty() && commands.size() == 1 && commands.getFirst() instanceof Command.Exec) {
      return commands.getFirst().toShell() + " < /dev/null\n" + STATUS;
    }
    StringBuilder block = new StringBuilder("(\nset -eu\n");
    for (Guard guard : guards) {
      String sentence = word + ": " + Prose.clause(guard.what());
      block.append(Shell.join(List.of("progress", sentence))).append('\n');
      block.append("(\n").append(guard.test().toShell().strip()).append("\n)\n");
    }
    for (Command command : commands) {
      block.append(comment(command)).append(command.toShell().strip()).append('\n');
    }
    return block.append(") < /dev/null\n").append(STATUS).toString();
  }

  private static String comment(Command command) {
    return switch (command) {
      case Command.Exec _, Command.Script _ -> "";
      case Command.Put _ -> "# " + command.shown() + "; the previous file is kept\n";
    };
  }

  private void line(String paragraph) {
    if (paragraph.isBlank()) {
      return;
    }
    text.append(text.isEmpty() ? "" : "\n").append(paragraph.strip()).append('\n');
  }

  private void fenced(String block) {
    String fence = "```";
    while (block.contains(fence)) {
      fence += "`";
    }
    line(fence + "sh\n" + block.strip() + "\n" + fence);
  }
}

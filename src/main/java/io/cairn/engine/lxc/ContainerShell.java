package io.cairn.engine.lxc;

import io.cairn.contract.step.Command;
import io.cairn.graph.Lxc;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;

/**
 * The shell that runs scripts inside a running container, with the container's own programs and
 * IDs. Its symbolic links resolve in its own root directory, so they lead to nothing of the node.
 */
record ContainerShell(Lxc layer) {
  /** Where a script's log stays, for messages. */
  static final String WHERE = "in the container";

  /** Below the survey's shortest deadline, so that a container cannot make a survey incomplete. */
  private static final int PROBE_SECONDS = 20;

  private static final int STEP_SECONDS = 3600;
  private static final int STEP_OUTPUT_BYTES = 8000;

  /** Reads the whole script first, so that its commands cannot consume it. */
  private static final String EVALUATE = "'eval \"$(cat)\"'";

  /** A probe's script. Its last line of output is {@code exit STATUS}, unless it timed out. */
  String probe(String script, long outputBytes) {
    return inside(PROBE_SECONDS, outputBytes) + "\ninside " + withInput(script);
  }

  /** The command that the others need before them, once in each step. */
  Command definitions() {
    return Command.script(
        Script.resource(ContainerShell.class, "run-inside.sh")
            .withoutFinalNewline()
            .withShell("inside", inside(STEP_SECONDS, STEP_OUTPUT_BYTES))
            .with(
                "timedOut",
                "the command in " + layer.name() + " was killed, or did not end within an hour")
            .text());
  }

  /** Runs a script, which gets no input. */
  Command run(String script) {
    return Command.script("run_inside " + withInput(script));
  }

  /** Runs a short script with that text as its input. */
  Command send(String text, String script) {
    return Command.script(
        "printf %s " + Shell.quote(text) + " | run_inside " + Shell.quote(script));
  }

  /** The only command of a step, which passes the step's input to a short script. */
  Command forward(String script) {
    return Command.script(definitions().toShell() + "\nrun_inside " + Shell.quote(script));
  }

  private String inside(int seconds, long outputBytes) {
    return Script.resource(ContainerShell.class, "inside.sh")
        .withoutFinalNewline()
        .withShell("attach", LxcShell.attach(layer))
        .withShell("seconds", seconds)
        .withShell("bytes", outputBytes)
        .text();
  }

  // the user's commands are quoted words of one line, so none of them can end the here-document
  private static String withInput(String script) {
    return EVALUATE + " <<'CAIRN_INSIDE'\n" + script.stripTrailing() + "\nCAIRN_INSIDE";
  }
}

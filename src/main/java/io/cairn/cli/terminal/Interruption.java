package io.cairn.cli.terminal;

import java.util.Optional;

/**
 * The handler of Ctrl-C and other termination signals. While nothing is being changed, the program
 * exits at once. While a plan runs, the first signal lets the running steps finish and starts no
 * new ones, the second lists those steps, and the third exits; scripts that are running on the
 * nodes still complete.
 */
public final class Interruption implements AutoCloseable {
  /** The conventional exit code after Ctrl-C: 128 plus the signal number. */
  private static final int EXIT = 130;

  private final ProgressDisplay display;
  private final Signals signals;
  private Optional<Runnable> farewell = Optional.empty();
  private boolean working;
  private boolean worked;
  private int wishes;
  private volatile boolean requested;

  Interruption(ProgressDisplay display) {
    this.display = display;
    this.signals = new Signals(this::wish);
  }

  /** Makes an interruption a successful exit, which runs that action first. */
  synchronized void onEnd(Runnable last) {
    farewell = Optional.of(last);
  }

  synchronized void begins() {
    working = true;
    worked = true;
  }

  synchronized void ends() {
    working = false;
  }

  private synchronized void wish() {
    wishes++;
    if (!working || wishes > 2) {
      end();
    }
    requested = true;
    display.say(
        wishes == 1
            ? "cairn: stopping: the running steps finish first, and no new one starts. Press Ctrl-C again to list them."
            : "cairn: still waiting for "
                + display.running()
                + ". A command is never aborted on a node. Press Ctrl-C once more to exit without waiting;"
                + " the command still runs to completion.");
  }

  private void end() {
    display.close();
    farewell.ifPresent(Runnable::run);
    if (farewell.isEmpty()) {
      System.err.println("cairn: interrupted; " + state());
    }
    Runtime.getRuntime().halt(farewell.isEmpty() ? EXIT : ExitCode.OK);
  }

  private String state() {
    if (working) {
      return "the running steps finish on their nodes; afterwards 'cairn plan' shows the remaining ones.";
    }
    return worked ? "'cairn plan' shows whether anything is left." : "nothing was changed.";
  }

  boolean isRequested() {
    return requested;
  }

  @Override
  public void close() {
    signals.close();
  }

  /** Ends the program at once, with the exit code of Ctrl-C. */
  public static void exit() {
    Runtime.getRuntime().halt(EXIT);
  }
}

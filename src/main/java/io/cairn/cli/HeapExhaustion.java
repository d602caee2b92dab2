package io.cairn.cli;

import io.cairn.cli.command.StatusCommand;
import io.cairn.cli.terminal.ExitCode;

/** Ends the program with a message when any thread finds the heap full; others may wait for it. */
record HeapExhaustion(boolean isMonitoring) implements Thread.UncaughtExceptionHandler {
  private static final String MESSAGE =
      "out of memory. Cairn is made for up to 100 nodes; split a larger cluster file.";

  @Override
  public void uncaughtException(Thread thread, Throwable error) {
    if (!(error instanceof OutOfMemoryError)
        || !String.valueOf(error.getMessage()).startsWith("Java heap space")) {
      error.printStackTrace(System.err);
    } else if (isMonitoring) {
      System.exit(StatusCommand.unknown(MESSAGE));
    } else {
      System.err.println("cairn: " + MESSAGE);
      System.exit(ExitCode.ERROR);
    }
  }
}

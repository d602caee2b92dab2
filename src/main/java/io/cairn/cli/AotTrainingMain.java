package io.cairn.cli;

import io.cairn.app.session.AppContext;
import io.cairn.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The training run for the JVM's AOT cache (packaging/rehearse): several commands in one process,
 * since no single command loads all the classes that they need.
 */
final class AotTrainingMain {
  private AotTrainingMain() {}

  /** Runs the commands in the file that the argument names, one per line. */
  public static void main(String[] args) throws IOException {
    for (String command : Files.readAllLines(Path.of(args[0]))) {
      System.out.println("$ cairn " + command);
      Cairn.run(AppContext.real(Terminal::secret), command.split(" "));
    }
  }
}

package io.cairn.provider.lab.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** A program of this computer, run to its end. */
public record LocalCommand(List<String> argv) {
  public LocalCommand {
    argv = List.copyOf(argv);
  }

  public static LocalCommand of(String... argv) {
    return new LocalCommand(List.of(argv));
  }

  /** The exit status and the combined output of a program. */
  public record Result(int status, String output) {}

  /** Runs the command, and passes each output line to {@code line}. */
  public Result run(Consumer<String> line) {
    try {
      Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
      process.getOutputStream().close();
      StringBuilder output = new StringBuilder();
      try (var reader = process.inputReader();
          InterruptCleanup _ = InterruptCleanup.whenInterrupted(() -> endTree(process))) {
        reader
            .lines()
            .forEach(
                text -> {
                  output.append(text).append('\n');
                  line.accept(text);
                });
      } catch (UncheckedIOException e) {
        process.destroy();
        throw e;
      }
      return new Result(waitFor(process), output.toString());
    } catch (IOException e) {
      throw new LabFailure("Could not run " + argv.getFirst() + " on this computer", e);
    }
  }

  /** Ends the process and its descendants; a daemonized process is not one, and keeps running. */
  private static void endTree(Process process) {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
  }

  /** Runs the command, and fails with its output unless it succeeds. */
  public String require(String purpose) {
    Result result = run(_ -> {});
    if (result.status() != 0) {
      throw new LabFailure(
          """
          Could not %s.
          Command: %s
          Exit status %d, output:
          %s"""
              .formatted(
                  purpose, String.join(" ", argv), result.status(), lastLines(result.output())));
    }
    return result.output();
  }

  /** At most the last 15 lines. */
  public static String lastLines(String output) {
    List<String> lines = output.strip().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
  }

  static int waitFor(Process process) {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new LabFailure("Interrupted while a program of this computer ran", e);
    }
  }

  /** Whether a program of that name is on the search path, or in /usr/sbin or /sbin. */
  static boolean exists(String program) {
    String path = System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin";
    for (String directory : path.split(":")) {
      if (!directory.isEmpty() && Path.of(directory, program).toFile().canExecute()) {
        return true;
      }
    }
    return false;
  }
}

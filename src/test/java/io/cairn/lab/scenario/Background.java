package io.cairn.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.Program;
import io.cairn.lab.Program.CommandResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** A command that runs while its scenario goes on. */
record Background(List<String> argv, Process process, Path log, Instant start)
    implements AutoCloseable {
  static Background start(Program program, List<String> argv) throws IOException {
    System.out.println("$ " + String.join(" ", argv) + " &");
    Path log = Files.createTempFile("cairn-background", ".out");
    return new Background(argv, program.start(argv, log), log, Instant.now());
  }

  /** The output so far. A command that has ended fails this: its fault would come too late. */
  String awaitOutput(Pattern pattern) throws IOException, InterruptedException {
    Instant end = Instant.now().plus(FixtureLab.LIMIT);
    while (!process.waitFor(Duration.ofMillis(100)) && Instant.now().isBefore(end)) {
      String output = output();
      if (pattern.matcher(output).find()) {
        return output;
      }
    }
    throw new AssertionError("no " + pattern + " while the command ran:\n" + output());
  }

  CommandResult awaitExit() throws IOException, InterruptedException {
    assertThat(process.waitFor(FixtureLab.LIMIT)).as("the end of %s:%n%s", argv, output()).isTrue();
    System.out.print(output());
    return new CommandResult(
        argv, process.exitValue(), output(), Duration.between(start, Instant.now()));
  }

  /** Files.readString would refuse a character that is half written. */
  private String output() throws IOException {
    return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    Files.delete(log);
  }
}

package io.cairn.lab.scenario;

import io.cairn.lab.Program;
import io.cairn.provider.lab.LabPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The journals of the labs that a test in Java has built, which its next restore discards. */
final class LabJournals {
  private static final String HOST = "Host ";

  private LabJournals() {}

  /** Saves one file for each node of the labs that were started since that time. */
  static void save(Instant since, String test) throws IOException {
    Path labs = LabPaths.ofUser(System.getenv()).state().resolve("labs");
    if (!Files.isDirectory(labs)) {
      return;
    }
    Path directory = Path.of("target", "journals", test.replaceAll("\\W+", "-"));
    try (Stream<Path> all = Files.list(labs)) {
      for (Path lab : all.toList()) {
        Path config = lab.resolve("ssh_config");
        if (Files.exists(config) && Files.getLastModifiedTime(config).toInstant().isAfter(since)) {
          save(lab.getFileName().toString(), config, directory);
        }
      }
    }
  }

  private static void save(String lab, Path config, Path directory) throws IOException {
    Program shell = new Program(Files.createDirectories(directory), "", Duration.ofMinutes(2));
    String script = "timeout 60 ssh -F \"$0\" \"$1\" journalctl --lines=10000 > \"$2-$1.log\"";
    for (String line : Files.readAllLines(config)) {
      if (line.startsWith(HOST)) {
        shell.run(
            List.of("sh", "-c", script, config.toString(), line.substring(HOST.length()), lab));
      }
    }
  }
}

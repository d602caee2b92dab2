package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A scenario's file on one of its fixtures. */
record Scenario(ScenarioFile file, Fixture fixture) {
  static List<Scenario> all() throws IOException {
    try (Stream<Path> files = Files.list(ScenarioFile.DIRECTORY)) {
      return files
          .filter(path -> path.toString().endsWith(".txt"))
          .sorted()
          .map(ScenarioFile::read)
          .flatMap(
              file ->
                  file.header("fixture").stream()
                      .map(each -> new Scenario(file, Fixture.parse(each))))
          .toList();
    }
  }

  /** As in {@code blackout on ha debian/13}. */
  String id() {
    return file.name() + " on " + fixture.text();
  }

  /** The packages under {@code io.cairn} that the scenario is about, as paths. */
  List<String> packages() {
    return file.header("covers").stream()
        .flatMap(Pattern.compile(" +")::splitAsStream)
        .map(name -> "/io/cairn/" + name.replace('.', '/') + "/")
        .toList();
  }

  boolean covers(String path) {
    return path.startsWith("src/main/") && packages().stream().anyMatch(path::contains);
  }
}

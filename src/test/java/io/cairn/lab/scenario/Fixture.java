package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A cluster that is built once for all its scenarios.
 *
 * @param release as in {@code debian/13}
 */
record Fixture(String name, String release) {
  static Fixture parse(String header) {
    Statement.Split words = Statement.Split.of(header);
    return new Fixture(words.word(), words.rest());
  }

  ScenarioFile file() {
    return ScenarioFile.read(ScenarioFile.DIRECTORY.resolve("fixtures/" + name + ".txt"));
  }

  /** Not the example's own name, whose lab may be in use. */
  String cluster() {
    return "test-" + name;
  }

  String clusterFile() throws IOException {
    return Files.readString(Path.of(file().header("file").getFirst()))
        .replaceFirst("(?m)^cluster: .*", "cluster: " + cluster())
        .replaceFirst("(?m)^lab:\n(  system: .*\n)?", "lab:\n  system: " + release + "\n");
  }

  String text() {
    return name + " " + release;
  }
}

package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster that is built once for all its scenarios.
 *
 * @param release as in {@code debian/13}
 * @param variants words that select conditional statements
 */
record Fixture(String name, String release, List<String> variants) {
  static Fixture parse(String header) {
    Split name = Split.of(header);
    List<String> words = List.of(name.rest().split(" +"));
    return new Fixture(name.word(), words.getFirst(), words.subList(1, words.size()));
  }

  ScenarioFile file() {
    return ScenarioFile.read(ScenarioFile.FIXTURES.resolve(name + ".txt"));
  }

  /** Not the example's own name, whose lab may be in use. */
  String cluster() {
    return "test-" + name;
  }

  /** The name of its example, or the path of any other cluster file. */
  String example() {
    return file().header("file").getFirst().replaceFirst("^examples/(.*)\\.yaml$", "$1");
  }

  String clusterFile() throws IOException {
    String text = Files.readString(Path.of(file().header("file").getFirst()));
    return (text.contains("\nlab:") ? text : text + "lab:\n")
        .replaceFirst("(?m)^cluster: .*", "cluster: " + cluster())
        .replaceFirst("(?m)^lab:\n(  system: .*\n)?", "lab:\n  system: " + release + "\n")
        .replaceFirst("(?m)^lab: \\{ (system: \\S+ )?", "lab: { system: " + release + ", ");
  }

  /** Whether a condition such as {@code automatic} or {@code !debian/12} holds. */
  boolean meets(String condition) {
    return condition.startsWith("!") ? !meets(condition.substring(1)) : words().contains(condition);
  }

  /** Whether the nodes are not lab VMs, but those of an {@link IsolatedTestbed}. */
  boolean isIsolated() {
    return meets("cloud") || meets("installed");
  }

  String text() {
    return String.join(" ", words());
  }

  private List<String> words() {
    return Stream.concat(Stream.of(name, release), variants.stream()).toList();
  }
}

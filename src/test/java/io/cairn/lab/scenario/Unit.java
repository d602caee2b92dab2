package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A scenario on one fixture, or a case in Java: whatever has one row in the results.
 *
 * @param test the class that runs the unit
 * @param fixture the same for units that share a lab
 * @param inputs the files and directories whose change outdates a pass
 */
record Unit(String id, String test, String fixture, List<String> inputs) {
  /** The variable in which the queue names the IDs to run, one on each line. */
  static final String QUEUED = "CAIRN_TEST_UNITS";

  static List<Unit> all(Path root) throws IOException {
    return Stream.concat(
            Scenario.all(root).stream().map(each -> each.unit(root)),
            JavaCase.all(root).stream().map(JavaCase::unit))
        .toList();
  }

  /** Empty unless the queue has started this process. */
  static List<String> queued() {
    return System.getenv().getOrDefault(QUEUED, "").lines().toList();
  }

  /** The paths of {@code covers}, whose words are packages under {@code io.cairn}, or paths. */
  static Stream<String> paths(String covers) {
    return Stream.of(covers.split(" +"))
        .flatMap(
            word ->
                word.contains("/")
                    ? Stream.of(word)
                    : Stream.of("src/main/java/io/cairn/", "src/main/resources/io/cairn/")
                        .map(root -> root + word.replace('.', '/') + "/"));
  }

  /** The JUnit tag that chooses the options of the JVM in pom.xml; empty for the usual ones. */
  String group() {
    return test.contains("LabTest") ? "" : "search";
  }

  boolean dependsOn(String path) {
    return inputs.stream().anyMatch(path::startsWith);
  }
}

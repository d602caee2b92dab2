package io.cairn.sim;

import io.cairn.Golden;
import io.cairn.cli.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of the commands on a simulated server whose resource has no peer yet. */
@Tag("slow")
final class SingleReplicaCommandsTest {
  @Test
  void noCommandAssumesAPeer(@TempDir Path directory) throws IOException {
    String file =
        Files.writeString(directory.resolve("cluster.yaml"), SingleReplicaTest.SINGLE).toString();
    try (Scenario scenario = SingleReplicaTest.single()) {
      scenario.apply();
      StringBuilder shown = new StringBuilder();
      for (String command :
          List.of(
              "status --exit-code",
              "plan",
              "diagram",
              "explain --risks --live",
              "verify r0",
              "move data one",
              "failover data one",
              "rejoin one",
              "resolve r0",
              "maintain one",
              "replace one")) {
        Typed typed = scenario.type((command + " -f " + file).split(" "));
        shown.append(
            "$ cairn %s\n%s%s[exit %d]\n\n"
                .formatted(command, typed.out(), typed.err(), typed.exit()));
      }
      Golden.check(
          Path.of("src/test/resources/golden/single-replica.txt"),
          shown.toString().replaceAll("clock .*?  ", ""));
    }
  }
}

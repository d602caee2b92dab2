package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.Typed;
import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services with {@code storage}, through the command line. */
@Tag("slow")
final class OwnStorageTest {
  private static final String HEAD =
      SimulatedPair.FILE.replaceFirst(
          "(?s)layers:.*", "layers:\n  vg: { type: vg, over: /dev/disk/by-id/virtio-store }\n");
  private static final String DB =
      "  db: { type: service, unit: db, storage: { over: vg, size: 40M, mount: /srv/db } }\n";
  private static final String WEB = DB.replace("db", "web");

  private final Path file;

  OwnStorageTest(@TempDir Path directory) {
    file = directory.resolve("cluster.yaml");
  }

  @Test
  void theLongFormOfExplainHasTheSamePlan() throws IOException {
    try (Scenario scenario = blank()) {
      String plan = cairn(scenario, 2, "plan --commands");
      String layers =
          cairn(scenario, 0, "explain db")
              .lines()
              .filter(line -> line.contains("{ type:"))
              .collect(Collectors.joining("\n"));
      declare(layers + "\n  db: { type: service, unit: db, over: db-data }\n");

      assertThat(cairn(scenario, 2, "plan --commands")).contains("mkfs.ext4").isEqualTo(plan);
    }
  }

  @Test
  void keepsItsStorageWhileEntriesComeAndGo() throws IOException {
    try (Scenario scenario = blank()) {
      cairn(scenario, 0, "apply --yes");
      hasNumbers(scenario, "db", 0, 7788);
      declare(WEB + DB);
      cairn(scenario, 0, "apply --yes");
      hasNumbers(scenario, "db", 0, 7788);
      hasNumbers(scenario, "web", 1, 7789);

      declare(WEB);
      assertThat(cairn(scenario, 0, "apply --yes")).contains("DRBD-42", "LVM-39");
      hasNumbers(scenario, "web", 1, 7789);

      declare(WEB + DB);
      cairn(scenario, 0, "grow db +20M --yes");
      assertThat(file).hasContent(HEAD + WEB + DB.replace("40M", "60M"));
      cairn(scenario, 0, "move db n2");
      assertThat(scenario.primary("db-drbd")).contains("n2");
      assertThat(cairn(scenario, 0, "destroy db --destroy db --yes"))
          .contains("Kept: db-disk, db-drbd, db-data.");
      assertThat(cairn(scenario, 2, "plan --commands"))
          .doesNotContain("mkfs", "lvcreate", "create-md");

      declare(WEB + DB.replace("db:", "renamed:"));
      assertThat(cairn(scenario, 1, "plan")).contains("/srv/db");
    }
  }

  @Test
  void refusesEditsThatWouldChangeOtherLayers() throws IOException {
    try (Scenario scenario = blank()) {
      assertThat(cairn(scenario, 1, "rename db-disk other")).contains("cairn explain db");
      assertThat(cairn(scenario, 1, "rename db other")).contains("cairn explain db");
      declare(
          DB.replace("storage:", "storage: &usual")
              + WEB.replace("over: vg, size: 40M", "<<: *usual"));
      assertThat(cairn(scenario, 1, "grow web +20M --yes")).contains("alias");
    }
  }

  private static void hasNumbers(Scenario scenario, String workload, int minor, int port) {
    assertThat(new DrbdFacts(scenario.survey().facts(new NodeName("n1")).orElseThrow()).files())
        .filteredOn(found -> found.resources().contains(workload + "-drbd"))
        .map(MinorPortAllocation::slot)
        .containsExactly(Optional.of(new MinorPortAllocation.Slot(minor, port)));
  }

  private void declare(String entries) throws IOException {
    Files.writeString(file, HEAD + entries);
  }

  private String cairn(Scenario scenario, int exit, String command) {
    Typed typed = scenario.type((command + " -f " + file).split(" ", -1));
    assertThat(typed.exit()).as(typed.toString()).isEqualTo(exit);
    return typed.toString();
  }

  private Scenario blank() throws IOException {
    declare(DB);
    List<Engine> engines = new ArrayList<>(Example.engines());
    engines.add(new ServiceEngine());
    Scenario scenario = new Scenario(1, Scenario.cluster(HEAD + DB), new Engines(engines));
    for (String node : List.of("n1", "n2")) {
      scenario.byHand(
          node,
          """
          mkdir -p /etc/systemd/system
          for unit in db web; do
            printf '[Service]\\nExecStart=/usr/lib/sim/daemon\\n' > /etc/systemd/system/$unit.service
          done
          systemctl daemon-reload
          """);
    }
    return scenario;
  }
}

package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.Typed;
import io.cairn.contract.Engines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The storage of the fixture large-disks, without Pacemaker. */
@Tag("slow")
final class LargeDisksTest {
  private final Path file;

  LargeDisksTest(@TempDir Path directory) {
    file = directory.resolve("cluster.yaml");
  }

  @Test
  void isBuiltGetsHigherRatesAndGrows() throws IOException {
    String text =
        Files.readString(Path.of("scenarios/fixtures/large-disks.yaml"))
            .replaceAll(", fence: \\{[^}]*}|failover: .*|node-timeout: .*", "");
    Files.writeString(file, text);
    try (Scenario scenario =
        new Scenario(1, Scenario.cluster(text), new Engines(Example.engines()))) {
      assertThat(cairn(scenario, 2, "plan --commands"))
          .contains("drbdsetup new-current-uuid 0 --clear-bitmap", "mkfs.btrfs --nodiscard")
          .contains("resync-rate 35M;", "c-max-rate 107M;", "c-min-rate 35840K;")
          .containsIgnoringWhitespaces("takes at least 44 h, and about 6 days under constant load");
      cairn(scenario, 0, "apply --yes");
      cairn(scenario, 0, "plan");

      for (String node : new String[] {"n1", "n2"}) {
        scenario.byHand(node, "sed -i 's/107M/35M/; s/35840K/3584K/' /etc/drbd.d/r0.res");
      }
      assertThat(cairn(scenario, 2, "plan --commands"))
          .contains("c-max-rate 107M;", "Adjust the resource")
          .doesNotContain("drbdadm disconnect", "systemctl restart");
      cairn(scenario, 0, "apply --yes");

      cairn(scenario, 0, "grow disk +528M --yes");
      cairn(scenario, 0, "plan");
      cairn(scenario, 0, "status --exit-code");
    }
  }

  private String cairn(Scenario scenario, int exit, String command) {
    Typed typed = scenario.type((command + " -f " + file).split(" ", -1));
    assertThat(typed.exit()).as(typed.toString()).isEqualTo(exit);
    return typed.toString();
  }
}

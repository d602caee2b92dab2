package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.Typed;
import io.cairn.operate.Apply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code cairn upgrade} on the example cluster; isolated, because it captures System.out. */
@Isolated
@Timeout(value = 10, unit = TimeUnit.MINUTES) // the command itself waits an hour for a node
@Tag("slow")
final class UpgradeTest {
  private static final String UPGRADE = "apt-get --quiet=2 upgrade";

  private final Path file;

  UpgradeTest(@TempDir Path directory) throws IOException {
    file = Files.writeString(directory.resolve("cluster.yaml"), Example.text());
  }

  @Test
  void drainsUpgradesAndRefillsOneNodeAfterTheOther() {
    try (Scenario scenario = outdated()) {
      scenario.world().server("node2").machine().writeFile("/run/reboot-required", "");
      int before = scenario.world().calls().size();
      Typed typed = upgrade(scenario);
      assertThat(typed.exit()).as(typed.toString()).isZero();
      assertThat(typed.out())
          .containsSubsequence("node1 is up to date.", "node2 is up to date, and has rebooted.");
      assertThat(milestones(scenario, before))
          .containsExactly(
              "node2 drbdadm primary r0",
              "node1 " + UPGRADE,
              "node1 drbdadm primary r0",
              "node1 drbdadm primary r1",
              "node2 " + UPGRADE,
              "node2 systemd-run --quiet --on-active=2 systemctl reboot",
              "node2 drbdadm primary r1");
      assertThat(upgrade(scenario).out()).isEqualTo("node1 is up to date.\nnode2 is up to date.\n");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.NothingToDo.class);
      scenario.mustBeWhole();
    }
  }

  @Test
  void failedUpgradeLeavesTheNodeDrainedAndTheNextOneAlone() {
    try (Scenario scenario = outdated()) {
      scenario.world().server("node1").broken.add("mariadb-server");
      assertThat(upgrade(scenario).exit()).isEqualTo(1);
      assertThat(scenario.primary("r0")).contains("node2");
      assertThat(scenario.primary("r1")).contains("node2");
      assertThat(scenario.world().server("node2").outdated).containsExactly("mariadb-server");
      scenario.mustBeWhole();
    }
  }

  @Test
  void refusesWhileTheOtherNodeIsDown() {
    try (Scenario scenario = outdated()) {
      scenario.world().switchOff(scenario.world().server("node2"));
      int before = scenario.world().calls().size();
      Typed typed = upgrade(scenario);
      assertThat(typed.exit()).isEqualTo(1);
      assertThat(typed.err()).contains("only a healthy cluster is upgraded");
      assertThat(milestones(scenario, before)).isEmpty();
    }
  }

  private static Scenario outdated() {
    Scenario scenario = Example.world(1);
    scenario.apply();
    for (Server server : scenario.world().servers()) {
      server.machine().writeFile("/boot/vmlinuz-" + PlainTools.KERNEL, "");
      server.outdated.add("mariadb-server");
    }
    return scenario;
  }

  private Typed upgrade(Scenario scenario) {
    return scenario.type("upgrade", "--yes", "-f", file.toString());
  }

  /** The promotions, upgrades and reboots since that call. */
  private static List<String> milestones(Scenario scenario, int first) {
    return scenario.world().calls().stream()
        .skip(first)
        .filter(call -> call.matches(".*(drbdadm primary|%s|reboot).*".formatted(UPGRADE)))
        .map(call -> call.replaceFirst(" --yes.*", ""))
        .toList();
  }
}

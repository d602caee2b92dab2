package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Engines;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Finding.Severity;
import io.cairn.operate.Apply;
import io.cairn.operate.Move;
import io.cairn.plan.Planner;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A resource begins on one simulated server, and gets its peer later. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class SingleReplicaTest {
  private static final String SECOND = "  two: { ssh: root@10.30.0.6, address: 10.30.254.6 }\n";
  private static final String PAIR =
      """
      cluster: later
      nodes:
        one: { ssh: root@10.30.0.5, address: 10.30.254.5 }
        two: { ssh: root@10.30.0.6, address: 10.30.254.6 }
      networks:
        replication: { subnet: 10.30.254.0/24, interface: eth1 }
        lan:         { subnet: 10.30.0.0/24, interface: eth0 }
      layers:
        vg:   { type: vg, over: /dev/disk/by-id/virtio-store }
        lv:   { type: lv, over: vg, size: 60M }
        r0:   { type: drbd, over: lv }
        data: { type: ext4, over: r0, mount: /srv/data }
      """;
  static final String SINGLE =
      PAIR.replace(SECOND, "").replace("over: lv", "over: lv, peer: later");

  static Scenario single() {
    Scenario scenario = new Scenario(1, Scenario.cluster(PAIR), new Engines(Example.engines()));
    scenario.declare(SINGLE, "there is one server");
    return scenario;
  }

  private static boolean startsAlone(Scenario scenario) {
    World world = scenario.world();
    world.switchOff(world.server("two"));
    world.switchOff(world.server("one"));
    world.powerOn(world.server("one"));
    scenario.letTimePass();
    boolean starts = scenario.primary("r0").isPresent();
    world.mend();
    return starts;
  }

  private static List<String> errors(Scenario scenario) {
    return Planner.plan(scenario.survey()).findings().stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .map(Finding::code)
        .toList();
  }

  @Test
  void startsAloneUntilItHasAPeerAndNeverAgain() {
    try (Scenario scenario = single()) {
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      assertThat(startsAlone(scenario)).isTrue();
      scenario.byHand(
          "one",
          "cp /etc/drbd.d/r0.res /var/lib/cairn/holder/r0 /etc && sync /etc/r0.res /etc/r0 /etc");

      scenario.declare(PAIR, "the second server has arrived");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      assertThat(startsAlone(scenario)).isFalse();
      scenario.mustComplete(scenario.rejoin("two"));
      scenario.mustSettle();
      assertThat(scenario.move("data", "two")).isInstanceOf(Move.Outcome.Moved.class);

      scenario.declare(SINGLE, "somebody has the old file");
      assertThat(errors(scenario)).containsExactly("DRBD-40");
      scenario.byHand("one", "cp /etc/r0.res /etc/drbd.d && cp /etc/r0 /var/lib/cairn/holder");
      scenario.world().server("one").durability.syncAll();
      assertThat(startsAlone(scenario)).as("with its former system files").isFalse();
      assertThat(errors(scenario)).containsExactly("DRBD-55");
      scenario.mustBeWhole();
    }
  }

  @Test
  void growsAndIsDestroyed() {
    try (Scenario scenario = single()) {
      scenario.apply();
      scenario.declare(SINGLE.replace("60M", "100M"), "the volume is to be larger");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      assertThat(scenario.world().server("one").block("/dev/drbd0").orElseThrow().size())
          .isGreaterThan(99 << 20);
      scenario.giveUpAll();
      scenario.mustComplete(scenario.destroy("r0"));
      assertThat(scenario.world().server("one").kernel().replicas).isEmpty();
      scenario.mustBeWhole();
    }
  }

  @Test
  void refusesChangesThatNeedTwoReplicas() {
    try (Scenario scenario = single()) {
      scenario.apply();
      scenario.declare(
          PAIR.replaceAll("254\\.([56]) }", "254.$1, fence: { ipmi: 10.30.9.$1, user: cairn } }")
              + "failover: automatic\n",
          "both at once");
      assertThat(errors(scenario)).containsExactly("DRBD-54");
      scenario.declare(PAIR.replace("60M", "100M"), "a larger volume too");
      assertThat(errors(scenario)).containsExactly("DRBD-54");
      scenario.declare(
          PAIR.replace("over: lv", "over: lv, nodes: [two], peer: later"), "another node");
      assertThat(errors(scenario)).contains("DRBD-40");
      scenario.declare(
          SINGLE.replace("over: lv", "over: /dev/disk/by-id/virtio-other"), "another disk");
      assertThat(errors(scenario)).contains("DRBD-89");
    }
  }

  @Test
  void aBrokenLinkLeavesTheFirstServerAsItWas() {
    try (Scenario scenario = single()) {
      scenario.apply();
      scenario.declare(PAIR, "the second server has arrived");
      assertThat(scenario.applyAfter(world -> world.replication().link(false)))
          .isInstanceOf(Apply.Outcome.Failed.class);
      assertThat(startsAlone(scenario)).isTrue();
      scenario.mustSettle();
      scenario.mustBeWhole();
    }
  }

  @Test
  void singleReplicasOnTwoServersCanBePaired() {
    String both = PAIR + "  r1: { type: drbd, over: /dev/disk/by-id/virtio-other }\n";
    try (Scenario scenario = single()) {
      scenario.declare(both, "both servers have both disks");
      scenario.declare(
          both.replace("over: lv", "over: lv, nodes: [one], peer: later")
              .replace("-other", "-other, nodes: [two], peer: later"),
          "each has a resource of its own");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      scenario.declare(both, "they replicate to each other");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      scenario.mustBeWhole();
    }
  }

  @Test
  void everyDiskIsReadBeforeAnyResourceRequiresItsPeer() {
    String second = "  r1: { type: drbd, over: /dev/disk/by-id/virtio-other%s }\n";
    try (Scenario scenario = single()) {
      scenario.declare(PAIR + second.formatted(""), "both servers have both disks");
      scenario.declare(SINGLE + second.formatted(", peer: later"), "one has two resources");
      scenario.apply();
      scenario.declare(PAIR + second.formatted(""), "the second server has arrived");

      assertThat(Planner.plan(scenario.survey()).plan().steps())
          .extracting(Step::id)
          .containsSubsequence("r1/read-source@one", "r0/require-peer@one")
          .containsSubsequence("r0/read-source@one", "r1/require-peer@one");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
    }
  }

  @Tag("sweep")
  @ParameterizedTest
  @EnumSource(names = {"CRASH", "POWER_LOSS", "PEER_POWER_LOSS"})
  void convergesWhereverEitherApplyIsBroken(Faults.Kind kind) {
    try (Scenario scenario = single()) {
      scenario.sweep(Faults.sweep(kind, Faults.Moment.BEFORE, 1, 0), scenario::apply);
      scenario.mustSettle();
      assertThat(startsAlone(scenario)).isTrue();
      scenario.declare(PAIR, "the second server has arrived");
      scenario.sweep(Faults.sweep(kind, Faults.Moment.BEFORE, 1, 0), scenario::apply);
      scenario.mustSettle();
      assertThat(startsAlone(scenario)).isFalse();
      scenario.mustBeWhole();
    }
  }
}

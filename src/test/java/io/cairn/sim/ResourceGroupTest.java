package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.ManageSnapshots;
import io.cairn.app.ScriptedOperator;
import io.cairn.app.file.ClusterSource;
import io.cairn.app.session.AppContext;
import io.cairn.app.session.Invocation;
import io.cairn.cli.Typed;
import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.operate.Apply;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service over two DRBD resources, with manual failover. */
@Tag("slow")
final class ResourceGroupTest {
  private static final String STORAGE =
      """
      cluster: group
      nodes:
        n1: { ssh: root@10.30.0.5, address: 10.30.254.5 }
        n2: { ssh: root@10.30.0.6, address: 10.30.254.6 }
      networks:
        replication: { subnet: 10.30.254.0/24, interface: eth1 }
        lan:         { subnet: 10.30.0.0/24, interface: eth0 }
      failover: manual
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
        data: { type: ext4, over: r0, mount: /srv/data }
        r1:   { type: drbd, over: /dev/disk/by-id/virtio-wal, prefer: n1 }
        vg:   { type: vg, over: r1 }
        lv:   { type: lv, over: vg, size: 60M }
        wal:  { type: ext4, over: lv, mount: /srv/wal }
      """;
  private static final String FILE =
      STORAGE + "  db:   { type: service, over: [data, wal], unit: db.service }\n";

  private final Path file;

  ResourceGroupTest(@TempDir Path directory) throws IOException {
    file = Files.writeString(directory.resolve("cluster.yaml"), FILE);
  }

  @Test
  void movesBootsAndFailsOverAsOne() {
    try (Scenario scenario = applied(FILE)) {
      World world = scenario.world();
      runsOn(scenario, "n1");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.NothingToDo.class);

      assertThat(scenario.move("wal", "n2")).isInstanceOf(Move.Outcome.Moved.class);
      runsOn(scenario, "n2");

      world.servers().forEach(world::losePower);
      world.mend();
      scenario.letTimePass();
      runsOn(scenario, "n2");

      world.switchOff(world.server("n2"));
      // a simulated node has no kernel log, like one that has rebooted
      assertThat(scenario.failover("data", "n1"))
          .isInstanceOfSatisfying(
              Refusal.class, no -> assertThat(no.why()).contains("r0: unknown, r1: unknown"));
      succeeds(
          type(
              scenario,
              "failover",
              "data",
              "n1",
              "--yes",
              "--dead",
              "n2",
              "--accept-data-loss",
              "r0"));
      runsOn(scenario, "n1");
      world.mend();
      scenario.mustComplete(scenario.rejoin("n2"));
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.NothingToDo.class);

      succeeds(type(scenario, "maintain", "n1"));
      runsOn(scenario, "n2");
      succeeds(type(scenario, "maintain", "n1", "--done"));
      runsOn(scenario, "n1");
      scenario.mustBeWhole();
    }
  }

  @Test
  void aFailoverNeedsNoConsentIfBothResourcesLostThePeerTogether() {
    try (Scenario scenario = applied(FILE)) {
      World world = scenario.world();
      world.switchOff(world.server("n1"));
      world.server("n2").kernel().log =
          "2026-01-01T00:00:00+00:00 n2 kernel: conn( Connected -> NetworkFailure )\n";
      succeeds(type(scenario, "failover", "data", "n2", "--yes", "--dead", "n1"));
      runsOn(scenario, "n2");
    }
  }

  @Test
  void aFailedMoveRollsBothResourcesBack() {
    try (Scenario scenario = applied(FILE)) {
      scenario.byHand("n2", unit("Type=oneshot\\nExecStart=/bin/false"));
      assertThat(scenario.move("db", "n2")).isInstanceOf(Move.Outcome.WentBack.class);
      runsOn(scenario, "n1");
      scenario.mustBeWhole();
    }
  }

  @Test
  void applyCompletesAMoveThatEndedBetweenTwoPromotions() {
    try (Scenario scenario = applied(FILE)) {
      scenario.byHand(
          "n1", "systemctl stop cairn-r1.target cairn-r0.target && rm /var/lib/cairn/holder/r[01]");
      scenario.byHand("n2", promotion("r0"));
      assertThat(scenario.primary("r0")).contains("n2");
      assertThat(scenario.primary("r1")).isEmpty();
      scenario.mustSettle();
      runsOn(scenario, "n2");
      scenario.mustBeWhole();
    }
  }

  @Test
  void onlyAMoveJoinsResourcesThatArePrimaryOnDifferentNodes() {
    try (Scenario scenario = applied(STORAGE)) {
      scenario.move("r1", "n2");
      scenario.declare(FILE, "a service needs both");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Refused.class);
      Typed status = type(scenario, "status", "--exit-code");
      assertThat(status.exit()).isNotZero();
      assertThat(status.toString()).contains("DRBD-49", "cairn move r0 n1");

      succeeds(type(scenario, "move", "r0", "n1"));
      assertThat(scenario.world().server("n1").kernel().mountAt("/srv/wal")).isPresent();
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      runsOn(scenario, "n1");
      scenario.mustBeWhole();
    }
  }

  @Test
  void aNewResourceIsBuiltBeforeItJoinsARunningOne() {
    String one = FILE.replaceAll("(?m)^  (r1|vg|lv|wal):.*\n", "").replace("[data, wal]", "data");
    try (Scenario scenario = applied(one)) {
      scenario.declare(FILE, "the service gets a second resource");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Refused.class);
      assertThat(type(scenario, "status").toString()).contains("DRBD-50");

      scenario.declare(FILE.replace("[data, wal]", "data"), "the second resource alone");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      scenario.declare(FILE, "the service uses it");
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      runsOn(scenario, "n1");
      scenario.mustBeWhole();
    }
  }

  @Test
  void oneOutdatedReplicaStopsTheFailoverOfBoth() {
    try (Scenario scenario = applied(FILE)) {
      scenario.byHand("n2", "drbdadm disconnect r1");
      Objects.requireNonNull(scenario.world().server("n2").kernel().replicas.get("r1")).state =
          Replica.State.OUTDATED;
      scenario.world().switchOff(scenario.world().server("n1"));
      assertThat(scenario.failover("r0", "n2"))
          .isInstanceOfSatisfying(
              Refusal.class,
              no -> assertThat(no.why()).startsWith("the replica of r1 on n2 is stale"));
      assertThat(scenario.primary("r0")).isEmpty();
    }
  }

  @Test
  void aSplitBrainIsResolvedForBothResourcesAtOnce() {
    try (Scenario scenario = applied(FILE)) {
      scenario.world().part();
      scenario.byHand("n2", promotion("r0") + promotion("r1"));

      assertThat(resolve(scenario, "n1", "r0").toString()).contains("--destroy r1");
      succeeds(resolve(scenario, "n1", "r0", "r1"));
      scenario.mustSettle();
      runsOn(scenario, "n1");
    }
  }

  @Test
  void aSplitBrainOfOneResourceIsNotResolvedAgainstTheOther() {
    try (Scenario scenario = applied(FILE)) {
      scenario.byHand("n2", "drbdadm disconnect r0\n" + promotion("r0"));

      Typed mixing = resolve(scenario, "n2", "r0", "r1");
      assertThat(mixing.exit()).isNotZero();
      assertThat(mixing.toString()).contains("r1 has no split brain, and is primary on n1");
      succeeds(resolve(scenario, "n1", "r0"));
      runsOn(scenario, "n1");
    }
  }

  @Test
  void snapshotsAndDestroyDoNotTreatAPartAsTheWhole() {
    try (Scenario scenario = applied(FILE)) {
      assertThat(type(scenario, "snapshot", "create", "db", "now").toString())
          .contains("no snapshot covers them at one point in time");
      ScriptedOperator operator = new ScriptedOperator();
      scenario.withApplication(
          context ->
              new ManageSnapshots(
                      new Invocation(
                          context,
                          operator.frontend(),
                          new ClusterSource(file, operator),
                          AppContext.Place.SERVERS,
                          /* yes= */ false),
                      /* isDryRun= */ true)
                  .create("wal", "now", Optional.of("16M")));
      assertThat(operator.lines()).anyMatch(line -> line.contains("snapshot covers only wal"));
      assertThat(type(scenario, "snapshot", "restore", "wal", "now", "--yes").toString())
          .contains("would start after only a part of it is restored");
      assertThat(type(scenario, "backup", "restore", "wal", "--in-place", "--yes").toString())
          .contains("would start after only a part of it is restored");
      assertThat(type(scenario, "destroy", "r1", "--dry-run").toString())
          .contains("r1 cannot be destroyed alone");
    }
  }

  /** The steps that the refusal of a partial restore advises. */
  @Test
  void theServiceCanBeTakenOutForARestoreAndDeclaredAgain() throws IOException {
    try (Scenario scenario = applied(FILE)) {
      succeeds(type(scenario, "destroy", "db", "--yes", "--destroy", "db"));
      Files.writeString(file, STORAGE);
      assertThat(type(scenario, "snapshot", "restore", "wal", "absent", "--yes").toString())
          .contains("absent")
          .doesNotContain("only a part");
      Files.writeString(file, FILE);
      succeeds(type(scenario, "apply", "--yes"));
      runsOn(scenario, "n1");
      scenario.mustBeWhole();
    }
  }

  private static String promotion(String resource) {
    return """
        mkdir -p /var/lib/cairn/holder
        touch /var/lib/cairn/holder/%1$s
        systemctl start cairn-%1$s.target
        """
        .formatted(resource);
  }

  private Typed resolve(Scenario scenario, String keep, String... named) {
    scenario.world().replication().link(true);
    return type(
        scenario,
        Stream.concat(
                Stream.of("resolve", "r0", "--keep", keep, "--yes"),
                Stream.of(named).flatMap(name -> Stream.of("--destroy", name)))
            .toArray(String[]::new));
  }

  private Typed type(Scenario scenario, String... words) {
    return scenario.type(
        Stream.concat(Stream.of(words), Stream.of("-f", file.toString())).toArray(String[]::new));
  }

  private static void succeeds(Typed typed) {
    assertThat(typed.exit()).as(typed.toString()).isZero();
  }

  private static Scenario applied(String text) {
    List<Engine> engines =
        Stream.concat(Example.engines().stream(), Stream.of(new ServiceEngine())).toList();
    Scenario scenario = new Scenario(1, Scenario.cluster(text), new Engines(engines));
    for (String node : List.of("n1", "n2")) {
      scenario.byHand(node, unit("ExecStart=/usr/lib/sim/daemon"));
    }
    if (!(scenario.apply() instanceof Apply.Outcome.Applied)) {
      scenario.fail("the first apply fails");
    }
    return scenario;
  }

  private static String unit(String service) {
    return "mkdir -p /etc/systemd/system && printf '[Service]\\n%s\\n' > /etc/systemd/system/db.service && systemctl daemon-reload"
        .formatted(service);
  }

  private static void runsOn(Scenario scenario, String node) {
    assertThat(scenario.primary("r0")).contains(node);
    assertThat(scenario.primary("r1")).contains(node);
    assertThat(scenario.world().servers())
        .filteredOn(server -> Systemd.of(server).isActive("db.service"))
        .extracting(Server::name)
        .containsExactly(node);
  }
}

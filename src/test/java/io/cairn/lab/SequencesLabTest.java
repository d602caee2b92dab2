package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.failover.KernelTrace;
import io.cairn.graph.name.ClusterName;
import io.cairn.graph.name.NodeName;
import io.cairn.lab.scenario.Proves;
import io.cairn.provider.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Failures in a row, after which only one replica has all acknowledged writes. Each scenario starts
 * from one checkpoint, under a writing client.
 */
@Proves(
    value = "failures in a row lose no acknowledged write",
    covers = "engine.pacemaker engine.drbd operate")
@Tag("lab")
@Tag("sequences")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SequencesLabTest {
  private static final String FILE =
      """
      cluster: twice
      nodes:
        db1:    { ssh: root@10.1.0.5, address: 10.0.254.1, fence: watchdog }
        db2:    { ssh: root@10.1.0.6, address: 10.0.254.2, fence: watchdog }
        client: { ssh: root@10.1.0.9 }
      networks:
        replication: { subnet: 10.0.254.0/30, interface: eth1 }
        lan:         { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
        data: { type: ext4, over: r0, mount: /srv/data }
        ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
        log:  { type: service, over: [data, ip], unit: log.service, ready: 7000 }
      failover: automatic
      witness: client
      lab: { memory: 768M, disks: { data: 64M } }
      """;
  private static final String BANNED = "crm_attribute --node db2 --name cairn-behind-r0 --query";
  private static final String WAY_OUT = "cairn failover r0 db2 --accept-data-loss r0";

  private final Program automatic;
  private final Program manual;
  private Program program;

  SequencesLabTest() throws IOException {
    automatic = Program.of("twice.yaml", FILE);
    manual =
        Program.of("twice.yaml", FILE.replaceAll(", fence: watchdog|failover: .*|witness: .*", ""));
    program = manual;
  }

  @BeforeAll
  void build() throws IOException {
    lab("down");
    lab("up --no-apply");
    for (String node : List.of("db1", "db2")) {
      on(node, Files.readString(Path.of("bench/support/log-service.sh")));
    }
    save(manual, "manual");
    save(automatic, "automatic");
  }

  private void save(Program mode, String checkpoint) {
    mode.cairn("apply", "--yes", "--lab").exits(0);
    mode.awaitHealthy("twice");
    lab("save " + checkpoint);
  }

  @AfterAll
  void remove() {
    lab("down");
  }

  @AfterEach
  void drbdHasBehavedAsTheModelSays() {
    for (String node : List.of("db1", "db2")) {
      Program.CommandResult log = program.on(node, KernelTrace.COMMAND);
      // db2 is on at the end of every scenario
      if (log.exit() == 0 || node.equals("db2")) {
        KernelTrace.check(log.exits(0).text());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "systemctl stop cairn-drbd-r0, systemctl start cairn-drbd-r0",
    "drbdadm disconnect --force r0, drbdadm connect r0"
  })
  void aStaleStandbyWaitsForThePrimarysDisk(String leave, String comeBack) {
    begin(automatic);
    on("db2", leave);
    await("db1", BANNED);
    Acknowledged.await(program, 5);
    on("db1", "drbdadm detach --force r0");
    await("db1", "grep ro:Secondary/ /proc/drbd");
    on("db2", comeBack);
    await("db2", "grep ds:UpToDate/Diskless /proc/drbd");
    for (String node : List.of("db1", "db2")) {
      on(node, "/usr/lib/ocf/resource.d/cairn/node report && crm_resource --wait");
    }
    nothingIsPromoted(WAY_OUT);

    on("db1", "drbdadm attach r0");
    recoversWithAllWrites();
  }

  @Test
  void withManualFailoverAStaleStandbyNeedsTheOperatorsConsent() {
    begin(manual);
    on("db2", "systemctl stop cairn-drbd-r0");
    Acknowledged.await(program, 5);
    on("db1", "drbdadm detach --force r0");
    on("db2", "systemctl start cairn-drbd-r0");
    await("db1", "grep cs:StandAlone /proc/drbd");
    on("db1", "systemctl stop cairn-r0.target cairn-primary-r0 && drbdadm connect r0");
    await("db2", "grep ds:UpToDate/Diskless /proc/drbd");
    nothingIsPromoted(WAY_OUT);
    lab("disk replace db1 data");
    nothingIsPromoted("add to 'cairn apply' or 'cairn replace': --accept-data-loss r0");

    lab("power off db1");
    failoverIsRefused();
    program.cairn("failover", "r0", "db2", "--accept-data-loss", "r0", "--yes", "--lab").exits(0);
    Acknowledged.await(program, 5);
  }

  @Test
  void aReplicaThatWasDetachedIsKnownToBeStale() {
    begin(automatic);
    on("db2", "drbdadm detach --force r0");
    await("db1", BANNED);
    Acknowledged.await(program, 5);
    lab("power off db1");
    await("db2", "grep /Unknown /proc/drbd");
    on("db2", "drbdadm attach r0");
    await("db2", "grep ds:Outdated/ /proc/drbd");
    failoverIsRefused();

    lab("power on db1");
    recoversWithAllWrites();
  }

  @Test
  void withManualFailoverADetachIsRememberedAcrossABoot() {
    begin(manual);
    on("db2", "drbdadm detach --force r0");
    Acknowledged.await(program, 5);
    onlyTheStandbyReturns();
    failoverIsRefused();
  }

  @Test
  void afterABlackoutFailoverSaysSinceWhenWritesMayBeMissing() {
    begin(manual);
    onlyTheStandbyReturns();
    assertThat(program.cairn("failover", "r0", "db2", "--yes", "--lab").exits(0).text())
        .containsIgnoringWhitespaces(
            "when the log of an earlier boot of db2 ends. Any later writes of db1 may be missing.");
    Acknowledged.areKeptOn(program, "db2");
  }

  private void onlyTheStandbyReturns() {
    on("client", "touch /root/stop");
    on("db2", "journalctl --sync");
    lab("power off db2");
    lab("power off db1");
    lab("power on db2");
    await("db2", "systemctl is-active cairn-drbd-r0");
  }

  @Test
  void aCurrentStandbyTakesOverFromADisklessPrimary() {
    begin(automatic);
    on("db1", "drbdadm detach --force r0");
    await("db2", "systemctl is-active log.service");
    Acknowledged.await(program, 5);
    on("db1", "drbdadm attach r0");
    recoversWithAllWrites();
  }

  @Test
  void withManualFailoverAPrimarysNewDiskIsRebuiltFromACurrentStandby() {
    begin(manual);
    on("db1", "drbdadm detach --force r0");
    Acknowledged.await(program, 5);
    on("db1", "systemctl stop cairn-r0.target cairn-primary-r0");
    lab("disk replace db1 data");

    program.cairn("apply", "--yes", "--lab").exits(0);
    recoversWithAllWrites();
  }

  @Test
  void nothingMovesToANodeWithoutPacemaker() {
    begin(automatic);
    on("db2", "systemctl stop pacemaker corosync");
    assertThat(
            List.of(
                program.cairn("move", "log", "db2", "--yes", "--lab").exits(1).text(),
                program.cairn("maintain", "db1", "--yes", "--lab").exits(1).text()))
        .allSatisfy(said -> assertThat(said).contains("db2 is not an online member"));

    on("db2", "systemctl start pacemaker");
    await("db2", "test -e /run/cairn/pacemaker/current-r0");
    program.cairn("move", "log", "db2", "--yes", "--lab").exits(0);
    recoversWithAllWrites();
  }

  @Test
  void aFullFileSystemLeavesNoBanAndNoUnnoticedCib() {
    begin(automatic);
    on(
        "db1",
        "d=/var/lib/cairn/pacemaker/behind; mkdir -p $d; mount -t tmpfs -o size=4k x $d; head -c 4096 /dev/zero > $d/fill");
    on("db2", "chattr +i /var/lib/pacemaker/cib; drbdadm disconnect --force r0");
    await("db2", "grep ds:Outdated/ /proc/drbd");
    Acknowledged.await(program, 5);
    on("db2", "chattr -i /var/lib/pacemaker/cib; drbdadm connect r0");
    await("db1", "! " + BANNED);

    on("client", "touch /root/stop");
    assertThat(program.cairn("status", "--lab").text())
        .contains("twice: degraded", "HA-23", PacemakerOperations.SAVE_CIB);
    on("db2", PacemakerOperations.SAVE_CIB);
    program.awaitHealthy("twice");
    Acknowledged.areKeptOn(program, "db1");
  }

  /**
   * Otherwise the witness's vote would cancel its reset, while db1 counts it as fenced, and writes.
   */
  @Test
  void aStandbyThatLostQuorumIsResetEvenIfTheVoteBecomesFree() {
    begin(automatic);
    String boot = bootId("db2");
    lab("link cut db1 db2");
    await("db1", "journalctl --unit=pacemaker | grep 'for db2 to self-fence'");
    lab("link cut db1 client");
    await("db2", "! grep " + boot + " /proc/sys/kernel/random/boot_id");

    lab("link heal db1 client");
    lab("link heal db1 db2");
    recoversWithAllWrites();
  }

  @Test
  void aPrimaryWithTheFirstVoteDoesNotWaitForFencing() {
    begin(automatic);
    lab("power off db2");
    await("db1", "grep ds:UpToDate/Outdated /proc/drbd");
    Acknowledged.await(program, 5);
    assertThat(on("db1", "journalctl --identifier=cairn-fence"))
        .contains("db2 has lost the witness's vote");
    System.out.println(
        "without the standby, the client waited " + Acknowledged.silence(program) + " s");

    lab("power on db2");
    recoversWithAllWrites();
  }

  /** The standby never loses quorum, and its CIB has no ban. */
  @Test
  void aStandbyThatWasPausedGetsTheVoteButDoesNotTakeOver() {
    begin(automatic);
    String boot = bootId("db2");
    // a connection that broke during the pause would cost db2 its quorum for a moment
    lab("link cut db2 client");
    await("db1", "corosync-quorumtool -s | grep 'NV,NMW db2'");
    // after the pause, corosync-qdevice must reconnect before Corosync misses the token
    on("db2", "corosync-cmapctl -s totem.token u32 12000");
    Lab vms = Lab.ofUser(new ClusterName("twice"), _ -> {});
    vms.pause(new NodeName("db2"));
    Instant paused = Instant.now();
    await("db1", "grep ds:UpToDate/Outdated /proc/drbd");
    Acknowledged.await(program, 5);
    lab("power off db1");
    await("client", "! corosync-qnetd-tool -l | grep 'Node ID'");
    lab("link heal db2 client");
    vms.resume(new NodeName("db2"));
    // its clock has stood still, and chrony would slew it for minutes
    double lost = Duration.between(paused, Instant.now()).toMillis() / 1000.0;
    on("db2", "date --set='+" + lost + " seconds'");
    await("db2", "crm_mon --one-shot | grep 'OFFLINE: . db1'");
    on("db2", "crm_resource --wait && corosync-quorumtool -s && grep ro:Secondary/ /proc/drbd");
    assertThat(bootId("db2")).isEqualTo(boot);
    assertThat(program.cairn("status", "--lab").text())
        .contains("the replica on db2 is not known to be current");
    on("db2", "corosync-cmapctl -s totem.token u32 3000");

    lab("power on db1");
    recoversWithAllWrites();
  }

  @Test
  void failoverNeedsNoWitnessAndLaterTakeoversAreAutomaticAgain() {
    begin(automatic);
    on("client", "systemctl stop corosync-qnetd");
    lab("power off db2");
    lab("power off db1");
    lab("power on db2");
    await("db2", "crm_mon --one-shot | grep 'WITHOUT quorum'");
    program.cairn("failover", "r0", "db2", "--yes", "--lab").exits(0);
    Acknowledged.await(program, 5);

    on("client", "systemctl start corosync-qnetd");
    lab("power on db1");
    program.cairn("rejoin", "db1", "--yes", "--lab").exits(0);
    recoversWithAllWrites();
    on("db2", "corosync-quorumtool -s | grep 'Expected votes: *3'");
    lab("power off db2");
    await("db1", "systemctl is-active log.service");
    Acknowledged.areKeptOn(program, "db1");
    lab("power on db2");
  }

  /** The witness runs all the time, so its daemon must get the block without a restart. */
  @Test
  void aNodeThatWasOverruledGetsNoVote() {
    begin(automatic);
    lab("power off db2");
    Acknowledged.await(program, 5);
    lab("power off db1");
    lab("power on db2");
    await("db2", "crm_mon --one-shot | grep 'OFFLINE.*db1'");
    assertThat(program.cairn("failover", "r0", "db2", "--yes", "--lab").exits(0).text())
        .contains("Refuse db1 the witness's vote")
        .doesNotContain("does not block");
    Acknowledged.await(program, 5);

    lab("power off db2");
    lab("power on db1");
    await(
        "db1",
        "journalctl --boot --unit=corosync-qdevice | grep -c 'Connect timeout' | grep -vx '[01]'");
    await("db1", "crm_mon --one-shot | grep 'WITHOUT quorum'");
    on("db1", "grep ro:Secondary/ /proc/drbd");

    lab("power on db2");
    await("db2", "systemctl is-active log.service");
    Acknowledged.await(program, 5);
  }

  /** On Debian 13, the drop-in alone does not change the filter of the running daemon. */
  @Test
  void anInterruptedUpdateOfTheWitnessIsRepeated() {
    begin(automatic);
    lab("power off db2");
    lab("power off db1");
    lab("power on db2");
    await("db2", "crm_mon --one-shot | grep 'OFFLINE.*db1'");
    interruptingTheFilterUpdate("failover", "r0", "db2", "--yes", "--lab");
    assertThat(program.cairn("status", "--lab").text()).contains("HA-28");
    assertThat(program.cairn("failover", "r0", "db2", "--yes", "--lab").exits(0).text())
        .contains("Refuse db1 the witness's vote");
    assertThat(program.cairn("status", "--lab").text()).doesNotContain("HA-28");

    lab("power on db1");
    await("db1", "crm_mon --one-shot | grep 'Online: . db1 db2'");
    interruptingTheFilterUpdate("rejoin", "db1", "--yes", "--lab");
    assertThat(program.cairn("apply", "--yes", "--lab").exits(0).text())
        .contains("Let db1 have the witness's vote again");
    recoversWithAllWrites();
  }

  /** Kills the step on the witness after its daemon-reload. */
  private void interruptingTheFilterUpdate(String... command) {
    on(
        "client",
        """
        cat > /usr/local/bin/systemctl << 'END'
        #!/bin/sh
        [ "$1" = set-property ] || exec /usr/bin/systemctl "$@"
        rm "$0"
        kill -KILL $PPID
        END
        chmod +x /usr/local/bin/systemctl""");
    program.cairn(command);
    on("client", "[ ! -e /usr/local/bin/systemctl ]");
  }

  /**
   * The restarting primary must not take the witness's vote from the standby, even for a moment.
   */
  @Test
  void aRollingRestartResetsNoNode() throws IOException {
    begin(automatic);
    List<String> boots = List.of(bootId("db1"), bootId("db2"));
    program = Program.of("twice.yaml", FILE + "node-timeout: 12s\n");
    assertThat(program.cairn("apply", "--yes", "--lab").exits(0).text())
        .containsIgnoringWhitespaces("SBD is not as declared");
    recoversWithAllWrites();
    assertThat(List.of(bootId("db1"), bootId("db2"))).isEqualTo(boots);
  }

  @Test
  void theLastNodeStopsWithoutAReset() {
    begin(automatic);
    String boot = bootId("db1");
    on("db2", "systemctl stop pacemaker corosync");
    on("db1", "systemctl stop pacemaker corosync");

    on(
        "db1",
        "grep ro:Secondary/Secondary /proc/drbd && grep -x inactive /sys/class/watchdog/watchdog0/state");
    assertThat(bootId("db1")).isEqualTo(boot);
  }

  private String bootId(String node) {
    return on(node, "cat /proc/sys/kernel/random/boot_id").strip();
  }

  @Test
  void aDrillReplaysACounterexample() {
    program = automatic;
    lab("restore automatic");
    program.awaitHealthy("twice");
    assertThat(
            program
                .cairn("drill", "--replay", "stop-drbd db2, fail-disk db1, start-drbd db2", "--lab")
                .exits(0)
                .text())
        .contains("no service", "none lost");
  }

  private void begin(Program mode) {
    program = mode;
    lab("restore " + (mode.equals(manual) ? "manual" : "automatic"));
    Acknowledged.begin(program);
    Acknowledged.await(program, 5);
  }

  private void nothingIsPromoted(String wayOut) {
    assertThat(program.cairn("status", "--lab").text())
        .contains("DRBD-51")
        .containsIgnoringWhitespaces(wayOut);
    program.cairn("apply", "--yes", "--lab").exits(1);
    for (String node : List.of("db1", "db2")) {
      on(
          node,
          "! systemctl start log.service && grep ro:Secondary/Secondary /proc/drbd && systemctl reset-failed");
    }
  }

  private void failoverIsRefused() {
    assertThat(program.cairn("failover", "r0", "db2", "--yes", "--lab").exits(1).text())
        .contains("is stale", WAY_OUT)
        .doesNotContain("has all writes");
  }

  private void recoversWithAllWrites() {
    Acknowledged.await(program, 5);
    // the service handles one connection at a time, and a survey slows an emulated node down
    on("client", "touch /root/stop");
    program.awaitHealthy("twice");
    Acknowledged.areKeptOn(
        program, on("db1", "drbdadm role r0").startsWith("Primary") ? "db1" : "db2");
  }

  /** The node may be booting. */
  private void await(String node, String condition) {
    String loop =
        "for _ in $(seq 240); do if { "
            + condition
            + "; } > /dev/null 2>&1; then echo reached; exit; fi; sleep 1; done; echo timeout";
    assertThat(program.until(said -> said.exit() == 0, () -> program.on(node, loop)).text())
        .as(condition)
        .contains("reached");
  }

  private String on(String node, String script) {
    return program.on(node, script).exits(0).text();
  }

  private void lab(String command) {
    program.cairn(("lab " + command).split(" ")).exits(0);
  }
}

package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replica may be promoted: the node agent and the fence-peer handler. */
@Timeout(120)
class ReplicaTest {
  private static final String IN_SYNC =
      "cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----";
  private static final String ALONE =
      "cs:WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown C r-----";
  private static final String BOOTED =
      "cs:WFConnection ro:Secondary/Unknown ds:Consistent/DUnknown C r-----";
  private static final String FROZEN =
      "cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s-----";
  private static final String BAN =
      "crm_attribute --node b --name cairn-behind-r0 --update yes --lifetime forever";

  private final AgentBed node;

  ReplicaTest(@TempDir Path folder) throws IOException {
    node = AgentBed.in(folder);
    node.program("crm_node", "echo a b");
    node.program("crm_mon", crmMon(true, "online=\"false\" unclean=\"false\""));
  }

  private static String crmMon(boolean quorum, String peer) {
    return "echo '<current_dc with_quorum=\"%s\"/><node name=\"b\" id=\"2\" %s/>'"
        .formatted(quorum, peer);
  }

  @ParameterizedTest
  @CsvSource({
    "Connected, Secondary/Primary, UpToDate/UpToDate, uptodate",
    "SyncSource, Primary/Secondary, UpToDate/Inconsistent, usable",
    "Connected, Primary/Secondary, Diskless/UpToDate, remote",
    "Connected, Secondary/Secondary, Diskless/UpToDate, unusable",
    "Connected, Secondary/Secondary, UpToDate/Diskless, unusable",
    "Connected, Primary/Secondary, UpToDate/Diskless, usable",
    "SyncTarget, Secondary/Secondary, Inconsistent/UpToDate, remote",
    "WFConnection, Secondary/Unknown, UpToDate/Outdated, usable",
    "WFConnection, Primary/Unknown, UpToDate/DUnknown, usable",
    "WFConnection, Secondary/Unknown, UpToDate/DUnknown, unusable",
    "WFConnection, Secondary/Unknown, Consistent/DUnknown, unusable",
    "WFConnection, Secondary/Unknown, Outdated/DUnknown, unusable",
    "WFConnection, Primary/Unknown, Diskless/DUnknown, unusable"
  })
  void aNodeThatJoinsReportsItsReplica(
      String connection, String roles, String disks, String replica) throws Exception {
    node.drbd("cs:%s ro:%s ds:%s C r-----".formatted(connection, roles, disks));
    node.run("node.sh", "start");
    assertThat(node.calls()).contains("attrd_updater --name cairn-replica-r0 --update " + replica);
  }

  @Test
  void ofSeveralReplicasOnlyTheOneThatChangesIsReportedAgain() throws Exception {
    startWithTwoResources();
    node.program("grep", "exit 1");

    String diskless = IN_SYNC.replace("ds:UpToDate", "ds:Diskless");
    node.write("proc/drbd", " 7: %s\n17: %s\n".formatted(diskless, IN_SYNC));
    node.run("node.sh", "monitor");

    // the grep reads the saved bans
    assertThat(node.calls())
        .satisfiesExactly(
            call -> assertThat(call).endsWith("--name cairn-replica-r0 --update unusable"),
            call -> assertThat(call).startsWith("grep "));
  }

  @ParameterizedTest
  @CsvSource({
    "Secondary/Primary, since 1, false",
    "Secondary/Primary, since 2, true",
    "Secondary/Secondary, since 1, true",
    "Secondary/Unknown, since 1, true",
    "Primary/Secondary, since 1, true"
  })
  void theHolderMarkOfAnEarlierBootGoesOnceThePeerIsPrimary(
      String roles, String mark, boolean stays) throws Exception {
    node.write("var/lib/cairn/drbd/r0.old-mark", "since 1\n");
    node.write("var/lib/cairn/holder/r0", mark + "\n");
    node.drbd(IN_SYNC.replace("Secondary/Primary", "Secondary/Secondary"));
    node.run("node.sh", "start");

    node.drbd(IN_SYNC.replace("Secondary/Primary", roles));
    node.run("node.sh", "monitor");

    assertThat(Files.exists(node.root().resolve("var/lib/cairn/holder/r0"))).isEqualTo(stays);
  }

  @Test
  void aStandbyThatSawItsPeerDieIsPromoted() throws Exception {
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    node.drbd(ALONE);
    assertThat(promotion()).isEqualTo(7);
    assertThat(node.calls()).contains(BAN);
  }

  @Test
  void aStandbyThatLeftTheClusterMayHaveMissedItsBan() throws Exception {
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    node.run("node.sh", "stop");
    node.drbd(ALONE);
    node.run("node.sh", "start");
    assertThat(promotion()).isEqualTo(1);
    assertThat(node.calls()).doesNotContain(BAN);
  }

  @Test
  void aNodeIsNoStandbyOfAPrimaryOutsideItsPartition() throws Exception {
    node.program("crm_node", "echo a");
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    assertThat(node.calls()).contains("attrd_updater --name cairn-replica-r0 --update unusable");
  }

  @Test
  void aBannedNodeDoesNotBanItsPeer() throws Exception {
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    node.drbd(ALONE);
    node.program("crm_attribute", "echo yes");
    assertThat(promotion()).isEqualTo(1);
    assertThat(node.calls()).doesNotContain(BAN);
  }

  @Test
  void aNodeThatCannotReadItsBanIsNotPromoted() throws Exception {
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    node.drbd(ALONE);
    node.program("crm_attribute", "case $* in *--query*) exit 105 ;; esac");
    assertThat(promotion()).isEqualTo(1);
    assertThat(node.calls()).doesNotContain(BAN);
  }

  @Test
  void aNodeThatBootedAloneNeedsTheOperatorsWord() throws Exception {
    node.drbd(BOOTED);
    node.run("node.sh", "start");
    assertThat(promotion()).isEqualTo(1);
    node.write("run/cairn/pacemaker/current-r0", "operator\n");
    node.run("node.sh", "monitor");
    assertThat(promotion()).isEqualTo(7);
  }

  @Test
  void aPrimaryWaitsForTheFencingOfItsPeerHoweverLongItTakes() throws Exception {
    node.drbd(FROZEN);
    node.program("sleep", "echo >> slept");
    node.write("slept", "");
    node.program(
        "crm_mon",
        "if [ $(wc -l < slept) -lt 320 ]; then %s; else %s; fi"
            .formatted(
                crmMon(true, "online=\"false\" unclean=\"true\""),
                crmMon(true, "online=\"false\" unclean=\"false\"")));
    assertThat(promotion()).isEqualTo(7);
  }

  /** Pacemaker's view lags behind that of Corosync. */
  @ParameterizedTest
  @CsvSource({"Yes, 2 1 b, 4", "Yes, '', 1", "No, 2 1 b, 1"})
  void aPrimaryWritesAloneOnlyIfItsPeerKnowsTheBan(String quorate, String member, int exit)
      throws Exception {
    node.drbd(FROZEN);
    node.program("crm_mon", crmMon(true, "online=\"true\" unclean=\"false\""));
    node.program(
        "corosync-quorumtool",
        "printf 'Nodes: 2\\nQuorate:   %s\\n\\nQuorum: 2\\nMembership information\\n 1 1 a (local)\\n %s\\n'"
            .formatted(quorate, member));
    // the handler's pause ends with DRBD taken down, and so does the handler
    node.program("sleep", ": > proc/drbd");
    assertThat(promotion()).isEqualTo(exit);
  }

  /** The peer may be the primary by then. */
  @Test
  void aPeerThatReconnectsWhileTheHandlerWaitsIsNotBannedAgain() throws Exception {
    node.drbd(FROZEN);
    node.write("usr/local/lib/cairn/cluster.sh", "settled=108\n");
    node.program("crm_mon", crmMon(true, "online=\"true\" unclean=\"false\""));
    node.program("sleep", "echo ' 7: " + IN_SYNC + "' > proc/drbd");
    assertThat(promotion()).isEqualTo(1);
    assertThat(node.calls()).containsOnlyOnce(BAN);
  }

  @Test
  void theBanIsLiftedAfterAResyncBetweenTwoSecondaries() throws Exception {
    node.write("var/lib/cairn/pacemaker/behind/r0", "b\n");
    String lift = "crm_attribute --node b --name cairn-behind-r0 --delete";
    node.drbd("cs:SyncSource ro:Secondary/Secondary ds:UpToDate/Inconsistent C r-----");
    node.run("node.sh", "start");
    assertThat(node.calls()).doesNotContain(lift);
    node.drbd("cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate C r-----");
    node.run("node.sh", "monitor");
    assertThat(node.calls()).contains(lift);
  }

  @ParameterizedTest
  @CsvSource({"0 0 0, true", "0 4 4, false", "4 4 0, false", "x x x, false"})
  void aNodeWithoutCarrierIsAvoidedOnlyWhileItsPeerStaysBetterOff(String peer, boolean isAvoided)
      throws Exception {
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    node.write("sys/class/net/eth0/carrier", "0\n");
    for (String trouble : peer.split(" ")) {
      node.program("attrd_updater", "echo 'name=\"x\" host=\"b\" value=\"" + trouble + "\"'");
      node.run("node.sh", "monitor");
    }
    assertThat(node.calls().contains("attrd_updater --name cairn-avoid-r0 --update yes"))
        .isEqualTo(isAvoided);
  }

  @Test
  void theTargetOfAnInterruptedMigrationDoesNotBanTheSource() throws Exception {
    node.drbd(FROZEN);
    node.write("run/cairn/migration/r0/incoming", "");
    node.program("sleep", "sed -i s,ro:Primary,ro:Secondary, proc/drbd");
    assertThat(promotion()).isEqualTo(1);
    assertThat(node.calls()).containsExactly("sleep 0.5");
  }

  @Test
  void aTargetThatKeepsTheMigratedVmBansTheSource() throws Exception {
    node.drbd(FROZEN);
    node.write("run/cairn/migration/r0/incoming", "");
    node.program("sleep", "rm run/cairn/migration/r0/incoming");
    assertThat(promotion()).isEqualTo(7);
    assertThat(node.calls()).containsSubsequence("sleep 0.5", BAN);
  }

  /** Health checks are skipped while a resource of the node is suspended. */
  @ParameterizedTest
  @CsvSource({"Primary, s-----, 0", "Secondary, s-----, 1", "Primary, r-----, 1"})
  void onlyAPrimaryCountsAsSuspended(String role, String flags, int exit) throws Exception {
    node.drbd("cs:WFConnection ro:%s/Unknown ds:UpToDate/DUnknown C %s".formatted(role, flags));
    node.write(
        "usr/local/lib/cairn/ask.sh",
        "resource=r0; . usr/local/lib/cairn/replica.sh; read_state; is_suspended");
    assertThat(node.run("ask.sh")).isEqualTo(exit);
  }

  @ParameterizedTest
  @CsvSource({
    "Connected ro:Primary/Secondary ds:Diskless",
    "SyncTarget ro:Secondary/Secondary ds:Inconsistent"
  })
  void nothingIsReadFromABannedPeer(String state) throws Exception {
    node.drbd("cs:" + state + "/UpToDate C r-----");
    node.program("crm_attribute", "case $2 in a) echo no ;; b) echo yes ;; esac");

    node.run("node.sh", "start");

    assertThat(node.calls()).contains("attrd_updater --name cairn-replica-r0 --update unusable");
  }

  @ParameterizedTest
  @CsvSource({
    "WFConnection ro:Primary/Unknown ds:UpToDate/Outdated, true",
    "Connected ro:Primary/Secondary ds:UpToDate/Diskless, true",
    "Connected ro:Secondary/Secondary ds:UpToDate/Diskless, false",
    "Connected ro:Primary/Primary ds:UpToDate/Diskless, false"
  })
  void aPrimaryBansAPeerForWhichDrbdCallsNoHandler(String state, boolean bans) throws Exception {
    node.drbd("cs:" + state + " C r-----");

    node.run("node.sh", "start");

    assertThat(node.calls().contains(BAN)).isEqualTo(bans);
  }

  @Test
  void aProofExpiresWhileNoMonitorRuns() throws Exception {
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    node.drbd(ALONE);
    node.clock(1121);
    assertThat(promotion()).isEqualTo(1);

    node.run("node.sh", "monitor");

    assertThat(promotion()).isEqualTo(1);
  }

  @Test
  void aProofLastsWhileMonitorsRun() throws Exception {
    node.drbd(IN_SYNC);
    node.run("node.sh", "start");
    node.drbd(ALONE);
    node.clock(1100);
    node.run("node.sh", "monitor");
    node.clock(1200);

    assertThat(promotion()).isEqualTo(7);
  }

  @Test
  void proofsLastThroughASlowReport() throws Exception {
    startWithTwoResources();
    node.write("proc/drbd", " 7: %s\n17: %s\n".formatted(ALONE, ALONE));
    node.clock(1100);
    node.program("attrd_updater", "echo 1200.00 1.00 > proc/uptime");

    node.run("node.sh", "monitor");

    assertThat(node.calls())
        .contains(
            "attrd_updater --name cairn-replica-r0 --update usable",
            "attrd_updater --name cairn-replica-r1 --update usable");
  }

  @Test
  void aLateReportWithdrawsEveryProof() throws Exception {
    startWithTwoResources();
    node.write("proc/drbd", " 7: %s\n17: %s\n".formatted(ALONE, ALONE));
    node.clock(1121);

    node.run("node.sh", "monitor");

    assertThat(node.calls())
        .contains(
            "attrd_updater --name cairn-replica-r0 --update unusable",
            "attrd_updater --name cairn-replica-r1 --update unusable");
  }

  /** Pacemaker reads admin_epoch as an int. */
  @ParameterizedTest
  @CsvSource({"1800000000, 100000000", "0, 3", "4100000000, 400000000"})
  void aBanOfAnAbsentPeerOutranksItsCibWhateverTheClockSays(long now, int epoch) throws Exception {
    node.drbd(FROZEN);
    node.program("date", "echo " + now);
    assertThat(promotion()).isEqualTo(7);
    assertThat(node.calls())
        .containsSubsequence(
            "cibadmin --modify --xml-text <cib admin_epoch=\"" + epoch + "\"/>", BAN);
  }

  private void startWithTwoResources() throws Exception {
    node.write(
        "usr/local/lib/cairn/cluster.sh",
        "resources='r0 r1' ping_addresses=''; client_networks() { interfaces='' addresses=''; }");
    node.write("etc/drbd.d/r1.res", "  on a {\n    device /dev/drbd17 minor 17;\n  on b {\n");
    node.write("proc/drbd", " 7: %s\n17: %s\n".formatted(IN_SYNC, IN_SYNC));
    node.run("node.sh", "start");
    node.calls();
  }

  private int promotion() throws Exception {
    return node.run("fence-peer.sh", "r0", "a", "b");
  }
}

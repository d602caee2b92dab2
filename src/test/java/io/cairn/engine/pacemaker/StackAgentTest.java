package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the monitor makes of a service and its file system. */
@Timeout(120)
@Tag("slow")
class StackAgentTest {
  private static final String PRIMARY =
      "cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----";
  private static final String RESTART = "systemctl start --no-block -- db.service cairn-r0.target";

  private final Path folder;
  private final AgentBed node;

  StackAgentTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    node = AgentBed.in(folder);
    node.drbd(PRIMARY);
    node.write("etc/systemd/system/cairn-r0.target", "Wants=data.mount\nWants=db.service\n");
    node.write("data.mount", "ActiveState=active\nWhere=" + folder + "\n");
    service("active", 0);
    node.program(
        "systemctl",
        """
        case $2 in
          --property=ActiveState,*) shift 3; for unit; do cat "$unit" || exit; echo; done ;;
          --property=Where) pwd ;;
          --property=ControlGroup) echo /db ;;
          --property=Wants,ConsistsOf) [ ! -e failed-part ] || printf 'part.service\\npart.service\\n' ;;
          is-failed) [ -e failed-part ] ;;
        esac""");
    peerHasFailed("db.service");
    node.program("crm_standby", "echo off");
    node.program("crm_failcount", "echo 2");
    node.program("ask", "");
    node.program("sync", "");
    node.program("stat", "echo 100000 4096 1000 2000 200000");
  }

  private void service(String state, int restarts) throws IOException {
    node.write(
        "db.service", "ActiveState=%s\nNRestarts=%d\nMainPID=7\n".formatted(state, restarts));
  }

  private int monitorAt(int second) throws Exception {
    node.clock(second);
    return node.run("stack.sh", "monitor");
  }

  @Test
  void aSilentServiceIsRestartedOnceAndThenFails() throws Exception {
    assertThat(monitorAt(1000)).isZero();
    node.program("ask", "exit 1");
    assertThat(monitorAt(1010)).isZero();
    assertThat(monitorAt(1030)).isZero();
    assertThat(node.calls()).doesNotContain(RESTART);
    assertThat(monitorAt(1040)).isZero();
    assertThat(node.calls()).containsSubsequence("systemctl stop -- db.service", RESTART);
    // it has five minutes for its first answer
    assertThat(monitorAt(1050)).isZero();
    assertThat(monitorAt(1340)).isZero();
    assertThat(monitorAt(1350)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"exit 0, false", "echo 1040.00 > next; mv next proc/uptime; exit 1, true"})
  void aStopAfterOneMissedCheckAwaitsTheVerdict(String answer, boolean isHung) throws Exception {
    monitorAt(1000);
    node.program("ask", "exit 1");
    monitorAt(1010);
    node.program("ask", answer);

    node.run("stack.sh", "stop");

    assertThat(node.calls().contains("systemctl stop -- db.service")).isEqualTo(isHung);
  }

  @Test
  void aCheckThatTimesOutOnASaturatedNodeHasFiveMinutes() throws Exception {
    assertThat(monitorAt(1000)).isZero();
    node.write("proc/pressure/cpu", pressure(80));
    node.program("ask", "exit 124");
    assertThat(monitorAt(1010)).isZero();
    assertThat(monitorAt(1300)).isZero();
    assertThat(node.calls()).doesNotContain(RESTART);
    assertThat(monitorAt(1310)).isZero();
    assertThat(node.calls()).contains(RESTART);
  }

  /** As for a floating IP. */
  private void withoutTolerance() throws IOException {
    Path settings = folder.resolve("usr/local/lib/cairn/cluster.sh");
    Files.writeString(settings, Files.readString(settings).replace("tolerance=30", "tolerance=0"));
  }

  @Test
  void aCheckWithoutToleranceCountsAtOnceEvenOnASaturatedNode() throws Exception {
    withoutTolerance();
    node.write("proc/pressure/cpu", pressure(80));
    node.program("ask", "exit 1");
    assertThat(monitorAt(1000)).isZero();
    assertThat(node.calls()).contains(RESTART);
  }

  @ParameterizedTest
  @CsvSource({"0, 60", "80, 300"})
  void aCheckWithoutToleranceHasTimeToEnd(int percent, int seconds) throws Exception {
    withoutTolerance();
    node.write("proc/pressure/cpu", pressure(percent));
    // the check of an earlier monitor still runs, and each wait for it takes 20 s
    node.write("run/cairn/pacemaker/checker-db.service", ProcessHandle.current().pid() + "\n");
    node.write("run/cairn/pacemaker/reason-db.service", "");
    node.write("etc/systemd/system/cairn-r0.target", "Wants=db.service\n");
    node.program("sleep", "IFS=. read -r now _ < proc/uptime; echo $((now + 20)).00 > proc/uptime");

    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(1000 + seconds - 21)).isZero();
    assertThat(node.calls()).doesNotContain(RESTART);
    assertThat(monitorAt(1000 + seconds)).isZero();
    assertThat(node.calls()).contains(RESTART);
  }

  @Test
  void aStarvedServiceIsLeftAloneAndAStoppedOneIsNot() throws Exception {
    assertThat(monitorAt(1000)).isZero();
    node.write("proc/pressure/cpu", pressure(80));
    node.write("sys/fs/cgroup/db/cpu.pressure", pressure(40));
    node.program("ask", "echo 'port 5432: no reply within 5 s' >&2; exit 1");
    assertThat(monitorAt(1010)).isZero();
    assertThat(monitorAt(1100)).isZero();
    assertThat(node.calls()).doesNotContain(RESTART);
    node.write("sys/fs/cgroup/db/cpu.pressure", pressure(0));
    assertThat(monitorAt(1110)).isZero();
    assertThat(node.calls()).contains(RESTART);
  }

  private static String pressure(int percent) {
    return "some avg10=0.00 avg60=%d.31 avg300=0.00 total=1\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=0\n"
        .formatted(percent);
  }

  @Test
  void aDatabaseThatReplaysItsLogIsLeftAlone() throws Exception {
    node.program("ask", "exit 75");
    assertThat(node.run("stack.sh", "start")).isZero();
    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(9000)).isZero();
    assertThat(node.calls()).doesNotContain(RESTART);
  }

  @Test
  void suspendedIoIsNoFailure() throws Exception {
    monitorAt(1000);
    node.program("ask", "exit 1");
    monitorAt(1010);
    node.drbd("cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s-----");
    assertThat(monitorAt(2000)).isZero();
    node.drbd(PRIMARY);
    assertThat(monitorAt(2010)).isZero();
    assertThat(node.calls()).doesNotContain(RESTART);
  }

  @Test
  void aRestartLoopIsAFailure() throws Exception {
    service("activating", 1);
    assertThat(monitorAt(1000)).isZero();
    service("activating", 3);
    assertThat(monitorAt(1010)).isEqualTo(1);
  }

  @Test
  void aFailedStartIsOnRecordUntilTheStackHasRunThere() throws Exception {
    Path record = folder.resolve("var/lib/cairn/pacemaker/start-failed-r0");
    service("failed", 0);
    node.run("stack.sh", "start");
    assertThat(record).hasContent("db.service does not run\n ended:db.service");
    service("active", 0);
    node.program("ask", "exit 1");
    monitorAt(1000);
    assertThat(record).exists();
    node.program("ask", "");
    monitorAt(1010);
    assertThat(record).doesNotExist();
  }

  @Test
  void aFailedStartIsOnRecordAlsoWithoutAFailoverAndWhileTheLayerIsStoppedOrStarting()
      throws Exception {
    Path record = folder.resolve("var/lib/cairn/pacemaker/start-failed-r0");
    String stopped = "etc/systemd/system/db.service.d/cairn-state-db.conf";
    service("failed", 0);
    node.program("crm_standby", "echo on");
    assertThat(node.run("stack.sh", "start")).isZero();
    node.write(stopped, "");
    monitorAt(1000);
    Files.delete(folder.resolve(stopped));
    service("active", 0);
    node.program("ask", "exit 75");
    monitorAt(1010);

    assertThat(record).content().startsWith("db.service does not run\n");
  }

  @Test
  void thePeerIsTriedAgainAtGrowingIntervals() throws Exception {
    service("failed", 0);
    int now = 1000;
    for (int wait : List.of(300, 1200, 4800, 19_200, 76_800, 86_400)) {
      node.program("crm_failcount", "echo 3");
      assertThat(node.run("stack.sh", "start")).isZero();
      node.program("crm_failcount", "echo 0");
      node.write("run/cairn/pacemaker/restarted-db.service", "");
      now += wait;
      assertThat(monitorAt(now - 1)).isZero();
      assertThat(monitorAt(now)).isEqualTo(1);
      node.run("stack.sh", "stop");
    }
  }

  /** Between the two samples, the second command completes a write. */
  @ParameterizedTest
  @CsvSource({"true, false", "echo 0 0 0 0 0 0 0 $$ 0 > sys/block/drbd7/stat, true"})
  void timeInWhichThePeerCompletesNoWriteDoesNotCount(String meanwhile, boolean isRestarted)
      throws Exception {
    monitorAt(1000);
    node.program("ask", "exit 1");
    node.program("sleep", "[ $1 != 2 ] || " + meanwhile);
    node.write("sys/block/drbd7/stat", "0 0 0 0 0 0 0 0 0\n");
    requests(PRIMARY, 4, "lo:0 pe:2 ua:0 ap:2");
    monitorAt(1010);
    monitorAt(1050);

    assertThat(node.calls().contains(RESTART)).isEqualTo(isRestarted);
  }

  @Test
  void aStartFailsWhenTheServiceEnds() throws Exception {
    service("failed", 0);
    assertThat(node.run("stack.sh", "start")).isEqualTo(1);
  }

  @Test
  void aFileSystemThatFailsItsFsyncIsAFailure() throws Exception {
    node.program("sync", "exit 1");
    assertThat(monitorAt(1000)).isEqualTo(1);
  }

  @Test
  void aFullFileSystemMovesNothingAndTheServiceReturnsWithSpace() throws Exception {
    service("failed", 0);
    node.program("stat", "echo 0 4096 1000 2000 200000");
    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(1010)).isZero();
    assertThat(node.calls()).containsOnlyOnce(RESTART);
    node.program("stat", "echo 100000 4096 1000 2000 200000");
    assertThat(monitorAt(1020)).isZero();
    assertThat(node.calls()).containsOnlyOnce(RESTART);
  }

  @ParameterizedTest
  @CsvSource({"3000, 1", "1000, 0"})
  void aSmallFileSystemIsFullOnlyBelowHalfOfItsSize(int freeBlocks, int status) throws Exception {
    service("failed", 0);
    node.program("stat", "echo " + freeBlocks + " 4096 1000 2000 4000");
    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(1010)).isEqualTo(status);
  }

  @Test
  void aHealthyMonitorShowsAllUnitsAtOnce() throws Exception {
    assertThat(monitorAt(1000)).isZero();
    assertThat(node.calls())
        .filteredOn(call -> call.startsWith("systemctl show"))
        .singleElement()
        .asString()
        .endsWith("-- data.mount db.service");
  }

  @Test
  void aFailedPartOfAnActiveUnitIsRestarted() throws Exception {
    node.write("db.service", "ActiveState=active\nMainPID=0\nConsistsOf=part.service\n");
    assertThat(monitorAt(1000)).isZero();
    assertThat(node.calls()).noneMatch(call -> call.startsWith("systemctl start"));
    node.write("failed-part", "");
    assertThat(monitorAt(1010)).isZero();
    assertThat(node.calls())
        .contains("systemctl start --no-block -- db.service part.service cairn-r0.target");
  }

  @Test
  void aFailedPartWithAnEscapedNameIsRestarted() throws Exception {
    String shown = "\"db@a\\\\x2db.service\"\n";
    node.write("db.service", "ActiveState=active\nMainPID=0\nConsistsOf=" + shown);
    node.write("parts", shown + shown);
    node.program(
        "systemctl",
        """
        case $2 in
          --property=ActiveState,*) shift 3; for unit; do cat "$unit"; echo; done ;;
          --property=Wants,ConsistsOf) cat parts ;;
          is-failed) [ "$4" = 'db@a\\x2db.service' ] ;;
        esac""");
    assertThat(monitorAt(1000)).isZero();
    assertThat(node.calls())
        .contains("systemctl start --no-block -- db.service db@a\\x2db.service cairn-r0.target");
  }

  @Test
  void aUnitThatSystemdDoesNotShowIsNoFailure() throws Exception {
    Files.delete(folder.resolve("db.service"));
    assertThat(monitorAt(1000)).isZero();
    assertThat(node.calls()).contains("sync -- " + folder).doesNotContain(RESTART);
  }

  @Test
  void onlyAFileSystemThatIsDeclaredReadOnlyIsNotSynced() throws Exception {
    node.program("sync", "exit 1");
    node.write("etc/systemd/system/data.mount", "[Mount]\nOptions=noatime,ro\n");
    assertThat(monitorAt(1000)).isZero();
    node.write("etc/systemd/system/data.mount", "[Mount]\nOptions=errors=remount-ro\n");
    assertThat(monitorAt(1010)).isEqualTo(1);
  }

  @Test
  void systemdIsAskedAgainOnlyIfItGivesNoState() throws Exception {
    node.program("sleep", "");
    node.program(
        "systemctl",
        "[ $1 != is-active ] || [ -e asked ] || { : > asked; echo 'Connection reset by peer' >&2; exit 1; }");
    assertThat(monitorAt(1000)).isZero();
    node.calls();
    node.program("systemctl", "echo inactive; exit 3");
    assertThat(monitorAt(1010)).isEqualTo(7);
    assertThat(node.calls()).hasSize(1);
  }

  @Test
  void aUnitThatFailedOnThePeerTooIsRetriedHereAlsoAfterThatCountHasExpired() throws Exception {
    service("failed", 0);
    node.program("crm_failcount", "echo 3");
    assertThat(node.run("stack.sh", "start")).isZero();
    node.program("crm_failcount", "echo 0");
    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(1010)).isZero();
    assertThat(node.calls()).containsOnlyOnce(RESTART);
    node.program("sync", "exit 1");
    assertThat(monitorAt(1020)).isEqualTo(1);
  }

  @Test
  void aFailedUnitWaitsForThePeerToReturn() throws Exception {
    service("failed", 0);
    node.program("crm_standby", "echo on");
    assertThat(node.run("stack.sh", "start")).isZero();
    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(1010)).isZero();
    node.program("crm_standby", "echo off");
    assertThat(monitorAt(1020)).isZero();
    assertThat(monitorAt(1030)).isEqualTo(1);
  }

  private void requests(String state, int written, String pending) throws IOException {
    node.write(
        "proc/drbd",
        " 7: %s\n    ns:0 nr:0 dw:%d dr:8 al:1 bm:0 %s ep:1 wo:f oos:0\n"
            .formatted(state, written, pending));
  }

  @Test
  void aDiskThatCompletesNothingForTwoMinutesFailsTheMonitorAndTheStop() throws Exception {
    requests(PRIMARY, 4, "lo:2 pe:0 ua:0 ap:2");
    assertThat(monitorAt(1000)).isZero();
    requests(PRIMARY, 8, "lo:2 pe:0 ua:0 ap:2");
    assertThat(monitorAt(1100)).isZero();
    assertThat(monitorAt(1210)).isZero();
    assertThat(monitorAt(1220)).isEqualTo(1);
    assertThat(node.run("stack.sh", "stop")).isEqualTo(1);
    assertThat(node.calls())
        .noneMatch(call -> call.startsWith("systemctl stop"))
        // only a critical message without a facility syncs the journal before the fencing
        .containsSequence(
            "logger --journald",
            "SYSLOG_IDENTIFIER=cairn-stack",
            "PRIORITY=2",
            "MESSAGE=r0: the stop has failed: Pacemaker fences this node");
  }

  @ParameterizedTest
  @CsvSource({
    PRIMARY + ", lo:0 pe:0 ua:0 ap:2",
    PRIMARY + ", lo:2 pe:1 ua:0 ap:2",
    PRIMARY + ", lo:1 pe:0 ua:0 ap:0",
    "cs:WFConnection ro:Primary/Unknown ds:UpToDate/Outdated C r-----, lo:2 pe:0 ua:0 ap:2",
    "cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent C r-----, lo:2 pe:0 ua:0 ap:2"
  })
  void aNodeIsFencedOnlyForItsOwnDiskAndWithACurrentPeer(String state, String pending)
      throws Exception {
    requests(state, 4, pending);
    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(2000)).isZero();
  }

  private void peerHasFailed(String unit) throws IOException {
    node.program(
        "attrd_updater",
        """
        case $* in
          *cairn-replica-r0) echo 'value="uptodate"' ;;
          *cairn-failed-r0) echo 'value=" ended:%s "' ;;
        esac"""
            .formatted(unit));
  }

  @Test
  void aPeerThatFailedForAnotherUnitGetsTheStackWhenItsCountExpires() throws Exception {
    service("failed", 0);
    peerHasFailed("web.service");
    node.program("crm_failcount", "echo 3");
    assertThat(node.run("stack.sh", "start")).isZero();
    node.program("crm_failcount", "echo 0");
    assertThat(node.run("stack.sh", "start")).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"NV, 0", "V, 1"})
  void aHungDiskFencesOnlyIfThePeerHasTheWitnessVote(String vote, int status) throws Exception {
    node.write("etc/corosync/corosync.conf", "algorithm: ffsplit\n");
    node.program(
        "corosync-quorumtool",
        "echo '  1  1  A,V,NMW a (local)'; echo '  2  1  A," + vote + ",NMW b'");
    requests(PRIMARY, 4, "lo:2 pe:0 ua:0 ap:2");
    assertThat(monitorAt(1000)).isZero();
    assertThat(monitorAt(1120)).isEqualTo(status);
  }
}

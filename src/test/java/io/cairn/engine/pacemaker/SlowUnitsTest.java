package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent and a service that takes its time: 900 s to start or to stop, and 300 s to answer. */
@Timeout(120)
@Tag("slow")
class SlowUnitsTest {
  private static final String RESTART = "systemctl start --no-block -- db.service cairn-r0.target";
  private final AgentBed node;

  SlowUnitsTest(@TempDir Path folder) throws IOException, InterruptedException {
    node = AgentBed.in(folder);
    node.drbd("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----");
    node.write("etc/systemd/system/cairn-r0.target", "Wants=db.service\n");
    node.program(
        "systemctl",
        """
        case $* in
          *--property=ActiveState,*) echo ActiveState=active ;;
          *--property=SubState,*) printf 'SubState=exited\\nJob=\\n\\n'; cat part ;;
          'stop -- cairn-boot-'*) while kill -0 $PPID; do /bin/sleep 0.1; done ;;
        esac""");
    node.program("ask", "");
    restartsAt(990);
    node.program("ask", "exit 1");
  }

  private void part(String state, String job, int restarts, int started) throws IOException {
    node.write(
        "part",
        "NRestarts=%d\nSubState=%s\nInactiveExitTimestampMonotonic=%d000000\nActiveExitTimestampMonotonic=1000000000\nJob=%s\n"
            .formatted(restarts, state, started, job));
  }

  private boolean restartsAt(int second) throws IOException, InterruptedException {
    node.clock(second);
    node.run("stack.sh", "monitor");
    return node.calls().contains(RESTART);
  }

  @ParameterizedTest
  @CsvSource({"stop, 5", "stop-sigterm, 5", "start-pre, 1000"})
  void aPartThatStartsOrStopsHasItsLimit(String state, int started) throws Exception {
    part(state, "12", 0, started);
    assertThat(restartsAt(1000) || restartsAt(1899) || restartsAt(1900)).isFalse();
    assertThat(restartsAt(1930)).isTrue();
  }

  /** A hang, a crash, a process that survives SIGKILL, and a restart loop. */
  @ParameterizedTest
  @CsvSource({
    "running, '', 0, 5",
    "stop-sigterm, '', 0, 5",
    "stop-sigkill, 12, 0, 5",
    "start, 12, 2, 1000"
  })
  void aFailureIsFoundWithinTheReadyTimeout(String state, String job, int restarts, int started)
      throws Exception {
    part(state, job, restarts, started);
    assertThat(restartsAt(1000)).isFalse();
    assertThat(restartsAt(1030)).isTrue();
  }

  @Test
  void aRestartBetweenTwoMonitorsHasTheTimeForAFirstAnswer() throws Exception {
    part("running", "", 0, 995);
    assertThat(restartsAt(1000) || restartsAt(1299)).isFalse();
    assertThat(restartsAt(1300)).isTrue();
  }

  @Test
  void aServerThatReportsItsShutdownHasTheStopTimeout() throws Exception {
    part("running", "", 0, 5);
    node.program("ask", "echo 'port 5432: the database system is shutting down' >&2; exit 1");
    assertThat(restartsAt(1000) || restartsAt(1899)).isFalse();
    assertThat(restartsAt(1900)).isTrue();
  }

  /** Two services have 900 s each, and the storage 300 s. */
  @ParameterizedTest
  @CsvSource({"2100, 900", "2500, 1100"})
  void aCapGrowsOnlyByTheTimeThatNoOtherServiceNeeds(int timeout, int cap) throws Exception {
    node.write("etc/systemd/system/cairn-r0.target", "Wants=db.service\nWants=app.service\n");
    node.write(
        "usr/local/lib/cairn/cluster.sh",
        """
        OCF_RESKEY_CRM_meta_timeout=%d000
        read_limits() { start_limit=900 answer_limit=300 stop_limit=900 capped=stop; }
        """
            .formatted(timeout));

    assertThat(endlessStop("stop"))
        .anyMatch(
            call -> call.endsWith("app.service is still stopping after " + cap + " s: killing it"));
  }

  @Test
  void aFreezeForABackupIsNoSilence() throws Exception {
    part("running", "", 0, 5);
    node.write("run/systemd/transient/cairn-backup-thaw-data.timer", "");
    assertThat(restartsAt(1000) || restartsAt(1050)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"stop-sigkill, 300, false", "final-sigterm, 300, false", "stop, 900, true"})
  void aStopFailsOnceItNoLongerAdvances(String state, int seconds, boolean kills) throws Exception {
    List<String> calls = endlessStop(state);
    assertThat(calls)
        .anyMatch(
            call -> call.endsWith("the stop has taken " + seconds + " s, and does not advance"));
    assertThat(calls.contains("systemctl kill --signal=KILL -- db.service")).isEqualTo(kills);
  }

  /** The stop begins at second 1000, and the last round that sees the suspension is at 2900. */
  @Test
  void suspendedIoCountsNeitherAgainstAUnitNorAgainstTheStop() throws Exception {
    node.drbd("cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s---F-");

    assertThat(endlessStop("stop", "[ $up != 2900.00 ] || sed -i s/s---F-/r-----/ proc/drbd"))
        .containsOnlyOnce("systemctl kill --signal=KILL -- db.service")
        .anyMatch(call -> call.endsWith("the stop has taken 2800 s, and does not advance"));
  }

  private List<String> endlessStop(String state) throws Exception {
    return endlessStop(state, "");
  }

  private List<String> endlessStop(String state, String eachRound) throws Exception {
    part(state, "12", 0, 5);
    node.clock(1000);
    node.program(
        "sleep",
        "read -r up _ < proc/uptime; echo $((${up%.*} + 100)).00 > proc/next; mv proc/next proc/uptime\n"
            + eachRound);

    assertThat(node.run("stack.sh", "stop")).isEqualTo(137);
    return node.calls();
  }
}

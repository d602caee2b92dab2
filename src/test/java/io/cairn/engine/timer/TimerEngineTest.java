package io.cairn.engine.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.LayerScripts;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.command.DrbdUnits;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.Drbd;
import io.cairn.graph.Timer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.shell.Shell;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Timers: their plans, and their real scripts in a scratch system. */
final class TimerEngineTest {
  private static final String JOB = "every: ['02:00', '14:00'], run: tidy";

  private final Path directory;

  TimerEngineTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static Stack stack(String keys) {
    Stack stack =
        Stack.of(
                """
                r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                data: { type: ext4, over: r0, mount: /srv/my-data }
                app:  { type: service, over: data, unit: app }
                tidy: { type: timer, over: [app, data], %s }
                """
                    .formatted(keys))
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(new ServiceEngine())
            .with(new TimerEngine());
    List.of("n1", "n2").forEach(stack::node);
    return stack;
  }

  private static TimerFiles files(Stack stack) {
    return new TimerFiles((Timer) stack.layer("tidy"), stack.context().cluster());
  }

  private String afterInstalling(String keys, String script) {
    return new ScratchRoot(directory)
        .run(
            Shell.resource(TimerEngineTest.class, "timer-node.sh")
                + "mkdir -p /etc/systemd/system/timers.target.wants; ln -s /own.timer /etc/systemd/system/timers.target.wants/own.timer\n"
                + new TimerEngine()
                    .plan(stack(keys).context()).getFirst().commands().stream()
                        .map(Command::toShell)
                        .collect(Collectors.joining("\n", "", "\n"))
                + script);
  }

  @Test
  void eachDueTimeRunsOnceInAnyTimeZone() {
    for (String zone : List.of("UTC", "Asia/Kolkata")) {
      assertThat(
              afterInstalling(
                  JOB,
                  "export TZ="
                      + zone
                      + "; for at in 02:00 02:00 13:59 14:00 14:01; do begin $at; done"))
          .isEqualTo("02:00 runs\n02:00 exit 1\n13:59 exit 1\n14:00 runs\n14:01 exit 1\n");
    }
  }

  @Test
  void aFailureStaysUntilARunHasSucceeded() {
    assertThat(
            afterInstalling(
                JOB,
                """
                begin 01:00; JOB=activating failure; failure
                begin 01:01; end exec-condition; failure
                begin 02:00; end exit-code 3
                begin 14:00; JOB=activating failure; end success 0; failure
                """))
        .isEqualTo(
            """
            01:00 runs
            fine
            failure the job was interrupted
            01:01 exit 1
            failure the job was interrupted
            02:00 runs
            14:00 runs
            failure the job ended with exit status 3
            fine
            """);
  }

  @Test
  void aRunThatCannotBeRecordedDoesNotStart() {
    assertThat(
            afterInstalling(
                JOB,
                """
                begin 13:00; end success; begin 02:00; failure
                mount -o remount,ro /srv/my-data; begin 14:00; failure
                umount /srv/my-data; begin 14:00
                """))
        .isEqualTo(
            """
            13:00 runs
            02:00 exit 255
            failure the job was not started: the last start is in the future: a clock is or was wrong
            14:00 exit 255
            failure the job was not started: /srv/my-data/.cairn-timer-tidy cannot be written
            14:00 exit 255
            """);
  }

  @Test
  void aPackagesTimerStartsOnlyWithItsLayersAndIsRemovedWithoutATrace() {
    assertThat(
            afterInstalling(
                "unit: own.timer",
                "cd /etc/systemd/system; find * ! -type d; "
                    + LayerScripts.TIMER.probe()
                    + "; tidy remove; find . /usr/local/lib ! -type d"))
        .isEqualTo(
            """
            app.service.wants/own.timer
            own.service.d/cairn-timer.conf
            own.timer.d/cairn-timer.conf
            srv-my\\x2ddata.mount.wants/own.timer
            timer tidy.sh
            """);
  }

  @Test
  void systemdAcceptsTheUnitsAndTheCommandStaysText() {
    assertThat(
            afterInstalling(
                "every: 5m, run: 'echo \"$HOME\" %F \\n'",
                """
                cd /etc/systemd/system
                printf '[Service]\\nExecStart=/bin/true\\n' > app.service
                printf '[Mount]\\nWhat=/dev/vdb\\nWhere=/srv/my-data\\n' > 'srv-my\\x2ddata.mount'
                systemd-analyze verify --man=no app.service cairn-timer-*
                grep ExecStart= cairn-timer-tidy.service
                """))
        .isEqualTo("ExecStart=/bin/sh -c \"echo \\\"$$HOME\\\" %%F \\\\n\"\n");
  }

  @Test
  void onlyTheActiveNodeStartsItAndAnUndeclaredTimerGoesFirst() {
    Stack stack = stack(JOB);
    stack.node("n1").reply(NotifyMarker.PROBE, "timer Old_1.sh\n");
    Plan plan = Plan.of(new TimerEngine().plan(stack.context()));
    assertThat(plan.steps())
        .map(Step::id)
        .filteredOn(id -> id.startsWith("tidy"))
        .containsExactlyInAnyOrder("tidy/install@n1", "tidy/install@n2", "tidy/start@n1");
    assertThat(plan.after("tidy/install@n1")).anyMatch(id -> id.contains("remove-Old_1"));
  }

  @Test
  void aFailedRunIsOnlyAWarning() {
    Stack stack = stack(JOB);
    TimerFiles files = files(stack);
    String reply =
        afterInstalling(JOB, "begin 02:00; end exit-code 3\n" + TimerFacts.probe(files).script());
    for (String node : List.of("n1", "n2")) {
      files.all().forEach(file -> stack.node(node).file(file.path(), file.text()));
      stack
          .node(node)
          .reply("timer:tidy", node.equals("n1") ? reply : reply.replaceFirst("(?s)active.*", ""));
    }
    assertThat(new TimerEngine().plan(stack.context())).isEmpty();
    assertThat(new TimerEngine().states(stack.context()))
        .map(
            state ->
                state.health()
                    + " "
                    + state.role()
                    + " "
                    + state.findings().stream().map(Finding::code).toList())
        .containsExactly("OK waiting [TIMER-01]", "OK standby []");
  }

  @Test
  void theResourceAgentDoesNotSeeTheTimer() {
    Stack stack = stack(JOB);
    assertThat(DrbdUnits.target((Drbd) stack.layer("r0"), stack.context().cluster()).text())
        .contains("app.service")
        .doesNotContain("tidy");
  }

  @Test
  void aTimerThatStartsOnRestoredDataWaitsForItsNextDueTime() {
    assertThat(
            afterInstalling(
                JOB,
                "begin 01:00; export TRIGGER_UNIT=timer ACTIVATED=12:00; begin 12:00; begin 14:00"))
        .isEqualTo("01:00 runs\n12:00 exit 1\n14:00 runs\n");
  }

  @Test
  void aRestoreStopsTheJob() {
    Stack stack = stack(JOB);
    assertThat(
            Stack.text(
                new TimerEngine().stop(stack.layer("tidy"), new NodeName("n1"), stack.context())))
        .contains("systemctl stop -- cairn-timer-tidy.timer cairn-timer-tidy.service");
  }

  @Test
  void theNextDueTimeIsThatOfTheNodesTimeZone() {
    Stack stack = stack(JOB);
    TimerFiles files = files(stack);
    files.all().forEach(file -> stack.node("n1").file(file.path(), file.text()));
    stack.node("n1").reply("timer:tidy", afterInstalling(JOB, TimerFacts.probe(files).script()));
    // that night has no 02:00
    stack
        .node("n1")
        .reply(
            LocalClock.PROBE.name(),
            Instant.parse("2027-03-27T13:30:00Z").getEpochSecond()
                + " +0100\n/usr/share/zoneinfo/Europe/Berlin\n");
    assertThat(new TimerEngine().states(stack.context()).getFirst().detail())
        .isEqualTo("no run yet, next due Sun 2027-03-28 14:00:00 node time");
  }

  @Test
  void theClockProbeReadsTheOffset() {
    Stack stack = stack(JOB);
    stack
        .node("n1")
        .reply(
            LocalClock.PROBE.name(),
            afterInstalling(
                JOB,
                "PATH=/usr/bin; unset -f date; export TZ=Asia/Kolkata; "
                    + LocalClock.PROBE.script()));
    assertThat(
            stack
                .context()
                .facts(new NodeName("n1"))
                .flatMap(LocalClock::of)
                .map(ZonedDateTime::getOffset))
        .contains(ZoneOffset.of("+05:30"));
  }
}

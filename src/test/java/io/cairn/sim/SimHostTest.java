package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.LoginErrors;
import io.cairn.host.NodeLock;
import io.cairn.host.ScriptOutcome;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.run.RunEvent;
import io.cairn.run.Runner;
import io.cairn.run.StepResult;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The simulation itself: scripts run as on a real node, and faults strike where they are told to.
 */
final class SimHostTest {
  private static final NodeName NODE1 = new NodeName("node1");

  private final World world = new World(1, Example.cluster(), Toolbox.all());
  private final Server server = world.server("node1");
  private final Cairn cairn = new Cairn(world, "test");
  private final SimHost host = new SimHost(world, server, cairn, new NodeLock.Changing("test"));

  @AfterEach
  void end() {
    host.close();
    world.close();
  }

  private static Step step(Command... commands) {
    return Step.node("thing", "do", NODE1).runs(commands).build();
  }

  /** Over a connection that is open already, so that the fault meets the step. */
  private StepResult runStruck(Faults.Kind kind, Step step) {
    run(step(Command.exec("true")));
    world.breakThings(Faults.next(kind));
    return run(step);
  }

  private StepResult run(Step step) {
    Map<NodeName, Host> hosts = Map.of(NODE1, host);
    Runner runner = new Runner(hosts, _ -> {}, Journal.NONE, () -> false, System::nanoTime);
    return runner.run(Plan.of(List.of(step))).ended().getFirst().result();
  }

  @Test
  void keepsItsClaimWhileItLogsInAnew() throws Exception {
    assertThat(host.run("true", "", _ -> {})).isInstanceOf(ScriptOutcome.Ended.class);
    SimHost other = new SimHost(world, server, cairn, new NodeLock.Changing("another"));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<ScriptOutcome> others = threads.submit(() -> other.run("true", "", _ -> {}));
      host.renew();
      host.renew();
      assertThat(others.get())
          .isInstanceOfSatisfying(
              ScriptOutcome.Lost.class,
              lost -> assertThat(lost.why()).contains(LoginErrors.BUSY, "test"));
    }
    assertThat(host.run("true", "", _ -> {})).isInstanceOf(ScriptOutcome.Ended.class);
    host.close();
    assertThat(other.run("true", "", _ -> {})).isInstanceOf(ScriptOutcome.Ended.class);
    other.close();
  }

  @Test
  void runsScriptsOnTheNodeItself() {
    ScriptOutcome outcome =
        host.run("uname -n; cat /etc/hostname; [ -b /dev/vdb ] && echo disk; cat", "in\n", _ -> {});
    assertThat(outcome)
        .isEqualTo(new ScriptOutcome.Ended(new Reply(0, "node1\nnode1\ndisk\nin\n", "")));
    assertThat(world.gaps()).isEmpty();
  }

  @Test
  void endsTheRunWhenItCannotBeRecorded() {
    for (Class<? extends RunEvent> lost : List.of(RunEvent.Started.class, RunEvent.Ended.class)) {
      Journal full =
          (event, _) -> {
            if (lost.isInstance(event)) {
              throw new UncheckedIOException("cannot write it", new IOException("no space"));
            }
          };
      Step first = step(Command.exec("true"));
      Step next = Step.node("thing", "next", NODE1).runs(Command.exec("true")).build();
      Runner runner = new Runner(Map.of(NODE1, host), _ -> {}, full, () -> false, System::nanoTime);
      Runner.Report report = runner.run(Plan.of(List.of(first, next)));
      assertThat(report.ended())
          .extracting(RunEvent.Ended::result)
          .containsExactly(
              new StepResult.Unknown("cannot write it: java.io.IOException: no space"));
      assertThat(report.notStarted()).containsExactly(next);
    }
  }

  @Test
  void writesManagedFiles() {
    ManagedFile file = ManagedFile.whole("/etc/cairn/thing", "text\n");
    assertThat(run(step(Command.put(file)))).isInstanceOf(StepResult.Done.class);
    assertThat(server.machine().readFile("/etc/cairn/thing")).isEqualTo(file.text());
  }

  @Test
  void takesItsBlockOutOfAFileAndNothingElse() {
    server
        .machine()
        .writeFile("/etc/thing", "a\n# BEGIN Cairn x\nb\n# END Cairn x\nc\n# BEGIN Cairn y\n");
    assertThat(run(step(Command.put(ManagedFile.without("/etc/thing", "x")))))
        .isInstanceOf(StepResult.Done.class);
    assertThat(server.machine().readFile("/etc/thing")).isEqualTo("a\nc\n# BEGIN Cairn y\n");
    assertThat(run(step(Command.put(ManagedFile.without("/etc/thing", "y")))))
        .isInstanceOfSatisfying(
            StepResult.Failed.class,
            failed ->
                assertThat(failed.reply().err())
                    .isEqualTo(
                        "/etc/thing lacks the line '# END Cairn y', so the end of that block"
                            + " is unknown: restore the line, or remove the block manually\n"));
    assertThat(server.machine().readFile("/etc/thing")).isEqualTo("a\nc\n# BEGIN Cairn y\n");
    assertThat(run(step(Command.put(ManagedFile.without("/etc/none", "x")))))
        .isInstanceOf(StepResult.Done.class);
    assertThat(server.machine().hasFile("/etc/none")).isFalse();
  }

  @Test
  void tellsAsFailureWhenTheScriptIsKilled() {
    StepResult result =
        runStruck(
            Faults.Kind.CRASH,
            step(Command.exec("mv", "a", "b"), Command.exec("touch", "/etc/on")));
    assertThat(result)
        .isInstanceOfSatisfying(
            StepResult.Failed.class, failed -> assertThat(failed.reply().exit()).isEqualTo(137));
    assertThat(server.machine().hasFile("/etc/on")).isFalse();
  }

  @Test
  void leavesTheEndUnknownWhenTheReplyIsLost() {
    StepResult result =
        runStruck(
            Faults.Kind.LOST_REPLY,
            step(
                Command.exec("sync"),
                Command.exec("progress", "half of it"),
                Command.exec("touch", "/etc/on")));
    assertThat(result).isInstanceOf(StepResult.Unknown.class);
    assertThat(server.machine().hasFile("/etc/on")).as("the script goes on").isTrue();
    assertThat(run(step(Command.exec("sync")))).isInstanceOf(StepResult.Done.class);
  }

  @Test
  void refusesAnotherCairnWhileAToolHangs() {
    assertThat(runStruck(Faults.Kind.HANG, step(Command.exec("sync"))))
        .isInstanceOf(StepResult.Unknown.class);
    world.calm();
    assertThat(run(step(Command.exec("sync")))).isInstanceOf(StepResult.Done.class);
  }

  @Test
  void losesWhatWasNotSyncedWithThePower() {
    run(step(Command.script("echo new > /etc/unsynced; echo there > /run/memory")));
    boolean lost = false;
    for (int i = 0; i < 20 && !lost; i++) {
      run(step(Command.exec("true"))); // finds out that the connection is gone
      run(step(Command.script("echo new > /etc/unsynced" + i)));
      world.losePower(server);
      world.calm();
      lost = !server.machine().hasFile("/etc/unsynced" + i);
    }
    assertThat(lost).as("some unsynced file is lost").isTrue();
    assertThat(server.machine().hasFile("/run/memory")).isFalse();
  }

  @Test
  void keepsWhatWasSynced() {
    for (int i = 0; i < 10; i++) {
      run(step(Command.exec("true"))); // finds out that the connection is gone
      run(
          step(
              Command.put(ManagedFile.whole("/etc/kept", "text " + i + "\n")),
              Command.exec("sync")));
      world.losePower(server);
      world.calm();
      assertThat(server.machine().readFile("/etc/kept"))
          .isEqualTo(ManagedFile.HEADER + "text " + i + "\n");
    }
  }

  @Test
  void reachesNothingWithoutPower() {
    assertThat(runStruck(Faults.Kind.POWER_LOSS, step(Command.exec("sync"))))
        .isInstanceOf(StepResult.Unknown.class);
    assertThat(server.isOn()).isFalse();
    assertThat(host.run("true", "", _ -> {})).isInstanceOf(ScriptOutcome.Lost.class);
  }

  @Test
  void reachesNothingAnyMoreWhenCairnIsKilled() {
    assertThat(
            runStruck(
                Faults.Kind.KILL_CAIRN,
                step(Command.exec("sync"), Command.exec("touch", "/etc/on"))))
        .isInstanceOf(StepResult.Unknown.class);
    assertThat(server.machine().hasFile("/etc/on")).isTrue();
    assertThat(host.run("true", "", _ -> {})).isInstanceOf(ScriptOutcome.Lost.class);
  }

  @Test
  void tellsOfWritesToForeignDisks() {
    run(step(Command.exec("wipefs", "--all", "--", "/dev/disk/by-id/virtio-archive")));
    assertThat(world.ledger().broken())
        .containsExactly(
            "a foreign disk is written to: /dev/vdd by: wipefs --all -- /dev/disk/by-id/virtio-archive");
  }

  @Test
  void tellsOfGapsInTheImitation() {
    Step refused =
        Step.node("thing", "do", NODE1).guard(Guard.that("it", "modprobe nothing")).build();
    assertThat(run(refused)).isInstanceOf(StepResult.Refused.class);
    assertThat(world.gaps()).isEmpty();
    run(step(Command.exec("lsblk", "--output", "UNHEARD")));
    assertThat(world.gaps()).hasSize(1);
  }
}

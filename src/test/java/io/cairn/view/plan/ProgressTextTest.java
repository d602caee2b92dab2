package io.cairn.view.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.run.RunEvent;
import io.cairn.run.Runner;
import io.cairn.run.StepResult;
import io.cairn.shell.Reply;
import io.cairn.view.ErpPlan;
import io.cairn.view.terminal.Screen;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTextTest {
  private static final Screen SCREEN = Screen.plain(100);
  private static final Plan PLAN = ErpPlan.create();
  private static final Step FIRST = PLAN.steps().get(0);
  private static final Step OTHER_NODE = PLAN.steps().get(2);
  private static final Step SECOND = PLAN.steps().get(1);
  private static final List<RunEvent> EVENTS =
      List.of(
          new RunEvent.Started(FIRST),
          new RunEvent.Started(OTHER_NODE),
          new RunEvent.Progressed(FIRST, "unpacking drbd-utils\n"),
          new RunEvent.Ended(OTHER_NODE, done(), Duration.ofMillis(3400)),
          new RunEvent.Ended(FIRST, done(), Duration.ofSeconds(75)),
          new RunEvent.Started(SECOND),
          new RunEvent.Ended(SECOND, new StepResult.Unknown("reset"), Duration.ofSeconds(20)));

  @Test
  void writesALineForEveryEventWhereThereIsNoTerminal() {
    StringBuilder log = new StringBuilder();
    Progress progress = Progress.of(PLAN);
    for (RunEvent event : EVENTS) {
      progress = progress.after(event, Duration.ZERO);
      log.append(ProgressText.line(event, progress, SCREEN));
    }
    Golden.check("view/progress.txt", log.toString());
  }

  @Test
  void drawsWhatEachNodeWorksOnWithinTheScreen() {
    StringBuilder boards = new StringBuilder();
    Progress progress = Progress.of(PLAN);
    Duration now = Duration.ZERO;
    for (RunEvent event : EVENTS) {
      progress = progress.after(event, now);
      now = now.plusSeconds(7);
      boards.append(ProgressText.panel(progress, now, Screen.plain(70))).append('\n');
    }
    assertThat(boards.toString().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(70));
    Golden.check("view/progress-board.txt", boards.toString());
  }

  @Test
  void knowsWhatWasSaidAlready() {
    RunEvent said = new RunEvent.Progressed(FIRST, "43 %\n");
    Progress progress = Progress.of(PLAN).after(new RunEvent.Started(FIRST), Duration.ZERO);
    assertThat(progress.isNews(said)).isTrue();
    progress = progress.after(said, Duration.ZERO);
    assertThat(progress.isNews(said)).isFalse();
    assertThat(progress.isNews(new RunEvent.Progressed(FIRST, "44 %"))).isTrue();
    assertThat(progress.isNews(new RunEvent.Progressed(OTHER_NODE, "43 %"))).isTrue();
  }

  @Test
  void saysWhatABootingNodeIsWaitedFor() {
    NodeName node = new NodeName("node1");
    assertThat(ProgressText.booting(node, List.of("a.mount")))
        .isEqualTo("node1 is still starting a.mount: waiting 3 min at most");
    assertThat(ProgressText.booting(node, List.of("a.mount", "b.mount", "c.service")))
        .isEqualTo("node1 is still starting a.mount and 2 more: waiting 3 min at most");
  }

  @Test
  void erasesAsManyLinesAsItDrew() {
    assertThat(ProgressText.erase("one\ntwo\n")).isEqualTo("\u001b[2F\u001b[J");
    assertThat(ProgressText.erase("")).isEmpty();
  }

  @Test
  void tellsOfAFailureWhatAPersonNeedsToGoOn() {
    List<RunEvent.Ended> ends =
        List.of(
            new RunEvent.Ended(FIRST, done(), Duration.ofSeconds(3)),
            end(
                new StepResult.Failed(
                    "apt-get install --yes -- lxc",
                    new Reply(100, "Reading package lists...\n", "E: No space left on device\n"))),
            end(
                new StepResult.Refused(
                    "the disk carries no signature", new Reply(1, "ext4 at 0x438\n", ""))),
            end(new StepResult.Unproved("br0 is up", new Reply(137, "", ""))),
            end(new StepResult.Unknown("Connection reset by peer")));
    Golden.check(
        "view/failures.txt", FailureText.of(new Runner.Report(ends, List.of(SECOND)), SCREEN));
  }

  @Test
  void omitsALongScriptThatFailed() {
    StepResult failed = new StepResult.Failed("set_up\n".repeat(200), new Reply(1, "", "no\n"));
    assertThat(FailureText.of(new Runner.Report(List.of(end(failed)), List.of()), SCREEN))
        .contains("a script of 200 lines", "no\n")
        .doesNotContain("set_up");
  }

  @Test
  void tellsNothingWhereNothingFailed() {
    List<RunEvent.Ended> ends = List.of(new RunEvent.Ended(FIRST, done(), Duration.ofSeconds(3)));
    assertThat(FailureText.of(new Runner.Report(ends, List.of(SECOND)), SCREEN)).isEmpty();
  }

  private static RunEvent.Ended end(StepResult result) {
    return new RunEvent.Ended(SECOND, result, Duration.ofMillis(1234));
  }

  private static StepResult done() {
    return new StepResult.Done(new Reply(0, "", ""));
  }
}

package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.plan.Planner;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QdeviceTest {
  @Test
  void aRunningDaemonGetsItsPriorityWithoutARestart(@TempDir Path folder) throws IOException {
    Context context =
        EditedCase.of(
            "automatic/witness",
            folder,
            (_, text) ->
                text.replace(
                    "| witness Connected\n", "| witness Connected\n| qdevice outranked\n"));

    List<Step> steps = Planner.plan(context).plan().steps();

    assertThat(steps)
        .extracting(Step::id)
        .containsExactly("witness/priority@db1", "witness/priority@db2");
    assertThat(Stack.text(steps)).contains("chrt --rr --pid 99").doesNotContain("restart");
  }
}

package io.cairn.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Activity;
import io.cairn.contract.FakePrograms;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.diagnostic.TestCode;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.plan.Plan;
import io.cairn.shell.Reply;
import io.cairn.view.plan.FailureText;
import io.cairn.view.terminal.Screen;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node prints, or a container on it, cannot control the administrator's terminal. */
class NodeOutputTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final LayerName WEB = new LayerName("web");
  private static final String PRINTED = "a\u001b[2K\u009b1Ab\u0007";
  private static final String SHOWN = "a\\x1b[2K\\x9b1Ab\\x07";

  private final List<RunEvent> events = new CopyOnWriteArrayList<>();

  private record Printing(NodeName node) implements Host {
    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      progress.accept(PRINTED + "\rforged");
      return new ScriptOutcome.Ended(new Reply(1, "one\ttab\r\n50 %\r100 %\n", PRINTED + "\n"));
    }

    @Override
    public void renew() {}

    @Override
    public void close() {}
  }

  private Runner.Report run() {
    Step step =
        Step.layer(WEB, "start", NODE).says("Start it", "").runs(Command.exec("true")).build();
    Plan plan = Plan.of(List.of(step));
    return new Runner(
            Map.of(NODE, new Printing(NODE)), events::add, Journal.NONE, () -> false, () -> 0)
        .run(plan);
  }

  @Test
  void progressIsOnePrintableLine() {
    run();
    assertThat(events)
        .filteredOn(RunEvent.Progressed.class::isInstance)
        .map(event -> ((RunEvent.Progressed) event).text())
        .containsExactly(SHOWN + "\\x0dforged");
  }

  @Test
  void theOutputOfAFailedStepKeepsOnlyLineBreaksAndTabs() {
    assertThat(FailureText.of(run(), Screen.plain(100)))
        .containsSubsequence("one\ttab\n", "50 %\n", "100 %\n", SHOWN + "\n");
  }

  /** A survey separates the replies of its probes by that character. */
  @Test
  void aHealthCheckCannotForgeTheReplyOfAnotherProbe(@TempDir Path root) {
    String probe = ReadyState.probe("sh -c 'printf \"no\\002<5\" >&2; exit 1'");
    assertThat(new FakePrograms(root).run("active=active line_end='\n'\n" + probe))
        .isEqualTo("silent yes\nreason no<5\n");
  }

  @Test
  void findingsAndStatesThatQuoteANodeArePrintable() {
    Finding finding =
        Finding.warning(new TestCode("A", "B"))
            .at(Location.of(PRINTED))
            .saw(PRINTED, "")
            .because(PRINTED, PRINTED);
    LayerState state =
        new LayerState(
            WEB, NODE, Health.FAILED, Activity.UNKNOWN, PRINTED, Optional.empty(), List.of());
    assertThat(
            List.of(
                finding.place(),
                finding.seen(),
                finding.why(),
                finding.correction(),
                state.detail()))
        .containsOnly(SHOWN);
  }
}

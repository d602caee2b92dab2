package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.LoopbackServer;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The engines' previews of recorded replies, under the real shell. */
class PreviewTest {
  private final Context context =
      PlanCasesTest.context(Path.of("src/test/resources/cases/plan/automatic/witness"));
  private final NodeName node = new NodeName("db1");

  PreviewTest() throws IOException {}

  private String preview(String name, UnaryOperator<String> change) {
    Probe probe =
        new Surveyor(context.engines(), Clock.systemUTC())
            .probes(context.cluster(), node).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    String reply = context.facts(node).orElseThrow().reply(name).orElseThrow().out();
    return LoopbackServer.run(
            "preview() { echo \"$*\"; }; unit() { active=active; }\nprintf %%s %s 2> /dev/null | {\n%s\n}"
                .formatted(Shell.quote(change.apply(reply)), probe.preview().orElseThrow()))
        .output()
        .strip();
  }

  @Test
  void showsTheRolesAndDisksOfDrbd() {
    assertThat(preview("drbd:proc", reply -> reply))
        .endsWith(" Primary/Secondary UpToDate/UpToDate");
    assertThat(preview("drbd:proc", reply -> reply.replace("r-----", "s-----")))
        .endsWith("UpToDate suspended");
  }

  @Test
  void showsTheQuorum() {
    assertThat(preview("pacemaker:status", reply -> reply)).isEqualTo("quorum");
    assertThat(
            preview("pacemaker:status", reply -> reply.replace("quorum=\"true", "quorum=\"false")))
        .isEqualTo("no quorum");
    assertThat(preview("pacemaker:status", _ -> "")).isEqualTo("no answer from Pacemaker");
  }

  @Test
  void showsAServiceThatDoesNotAnswer() {
    assertThat(preview("service:db", reply -> reply)).isEqualTo("db active");
    assertThat(preview("service:db", reply -> reply + "silent yes\n"))
        .isEqualTo("db does not answer");
  }
}

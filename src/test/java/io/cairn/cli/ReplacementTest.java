package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.NodeReplacement;
import io.cairn.operate.Refusal;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that a new server has come in the place of, from what real nodes answered. */
class ReplacementTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");
  private static final NodeName LEFT = new NodeName("left");
  private static final NodeName RIGHT = new NodeName("right");

  @Test
  void saysWhatComesFromWhereAndWhatCannotComeBack() throws IOException {
    Context context = PlanCasesTest.context(CASES.resolve("anew/new-server"));
    assertThat(NodeReplacement.plan(context, RIGHT))
        .isInstanceOfSatisfying(
            NodeReplacement.Feasibility.Possible.class,
            possible -> {
              assertThat(possible.sources())
                  .isEqualTo(Map.of(new LayerName("r0"), LEFT, new LayerName("r1"), LEFT));
              assertThat(possible.lost()).containsExactly(new LayerName("notes"));
            });
    assertThat(NodeReplacement.plan(context, LEFT))
        .isInstanceOfSatisfying(
            Refusal.class,
            no -> assertThat(no.why()).startsWith("only left has the data of r0, r1"));
  }

  @Test
  void leavesTheIdsOfContainersWhereTheyAre(@TempDir Path folder) throws IOException {
    Path applied = CASES.resolve("erp/applied");
    // as an installer leaves it that made a user
    PlanCasesTest.copy(
        applied,
        folder,
        (file, text) ->
            file.equals("node2.txt")
                ? text.replace("| root:100000:65536\n", "| admin:100000:65536\n")
                : text);
    assertThat(Planner.plan(PlanCasesTest.context(folder)).findings())
        .extracting(Finding::code, Finding::place)
        .contains(org.assertj.core.groups.Tuple.tuple("LXC-06", "node2: /etc/subuid"));
  }
}

package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.AccessFailure;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.ClusterConnection;
import io.cairn.operate.ManualFailover;
import io.cairn.operate.Refusal;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.run.RunEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Takeovers that are refused before anybody is asked, from what a real node answered. */
public class FailoverTest {
  @Test
  void refusesACopyOfWhichTheResyncWasCutOff() throws IOException {
    Context context =
        PlanCasesTest.context(Path.of("src/test/resources/cases/plan/resync/source-died"));
    ClusterConnection unasked =
        new ClusterConnection(context.cluster(), context.engines(), List.of(), new Nobody());
    NodeName left = new NodeName("left");
    assertThat(
            ManualFailover.plan(
                unasked,
                context,
                context.cluster().layer(new LayerName("files")),
                new NodeName("right"),
                new ManualFailover.Word(Set.of(left), Set.of())))
        .isInstanceOfSatisfying(
            Refusal.class,
            no -> {
              assertThat(no.why()).startsWith("the replica of r0 on right is Inconsistent");
              assertThat(no.correction())
                  .startsWith("Bring left back")
                  .contains("The other node died during a resync");
            });
  }

  @Test
  void aSuspendedPrimaryIsNotAlreadyThere() throws IOException {
    Context context =
        PlanCasesTest.context(
            Path.of("src/test/resources/cases/plan/automatic/standby-lost-with-bmc"));
    ClusterConnection unasked =
        new ClusterConnection(context.cluster(), context.engines(), List.of(), new Nobody());
    assertThat(
            ManualFailover.plan(
                unasked,
                context,
                context.cluster().layer(new LayerName("db")),
                new NodeName("db1"),
                new ManualFailover.Word(Set.of(new NodeName("db2")), Set.of())))
        .isInstanceOfSatisfying(
            ManualFailover.Feasibility.Possible.class,
            way ->
                assertThat(way.plan().steps())
                    .extracting(Step::id)
                    .containsExactly("pacemaker/confirm-db2@db1", "r0/resume@db1"));
  }

  /** Not even on its operator's word: who refuses a login lives. */
  @Test
  void takesNoNodeForDeadThatOnlyRefusesCairn() throws IOException {
    Context context = PlanCasesTest.context(Path.of("src/test/resources/cases/plan/erp/applied"));
    NodeName dead = new NodeName("node1");
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>(context.observed().nodes());
    for (AccessFailure cause :
        List.of(
            new AccessFailure.NoPassword("admin"),
            new AccessFailure.NoRoot("admin", AccessFailure.Sudo.OTHER),
            new AccessFailure.Locked(),
            new AccessFailure.ProbeBlocked())) {
      String why = "any message";
      nodes.put(dead, new NodeSurvey.Unreachable(why + ", and more", cause));
      Context refused =
          new Context(context.cluster(), new Observed(nodes), context.engines(), Set.of());
      ClusterConnection unasked =
          new ClusterConnection(context.cluster(), context.engines(), List.of(), new Nobody());
      assertThat(
              ManualFailover.plan(
                  unasked,
                  refused,
                  context.cluster().layer(new LayerName("store1")),
                  new NodeName("node2"),
                  new ManualFailover.Word(Set.of(dead), Set.of())))
          .isEqualTo(
              new Refusal(
                  "node1 answers over SSH, so it is not dead; taking over now could cause a split brain.",
                  "Give Cairn SSH access to that node first: " + why + ", and more"));
    }
  }

  /** The listener of a connection on which nothing runs. */
  public static final class Nobody implements ClusterConnection.Watcher {
    @Override
    public Journal journal() {
      throw new AssertionError("nothing runs");
    }

    @Override
    public void begins(Plan plan) {
      throw new AssertionError("nothing runs");
    }

    @Override
    public void saw(RunEvent event) {
      throw new AssertionError("nothing runs");
    }

    @Override
    public boolean isStopped() {
      return false;
    }
  }
}

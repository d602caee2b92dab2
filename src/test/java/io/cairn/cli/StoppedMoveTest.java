package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.ClusterConnection;
import io.cairn.operate.Move;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.run.RunEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ctrl-C in the middle of a move: what is half gone is brought back, however often it is pressed.
 */
class StoppedMoveTest {
  private final Desk desk;

  StoppedMoveTest(@TempDir Path folder) throws IOException {
    desk = new Desk(folder);
  }

  /** Somebody who wants it to stop from the end of the first step on. */
  private static final class Impatient implements ClusterConnection.Watcher {
    private volatile boolean stopped;

    @Override
    public Journal journal() {
      return Journal.NONE;
    }

    @Override
    public void begins(Plan plan) {}

    @Override
    public void saw(RunEvent event) {
      stopped |= event instanceof RunEvent.Ended;
    }

    @Override
    public boolean isStopped() {
      return stopped;
    }
  }

  @Test
  void aFailedFlushIsNotReportedAsARollback() throws IOException {
    assertThat(desk.cairn("apply", "--yes").exit()).isZero();
    ClusterConnection site = desk.site(new Impatient());
    LayerName layer = new LayerName("mysql");
    var move =
        (Move.Feasibility.Possible)
            Move.plan(
                site.survey(), site.cluster().layer(layer), new NodeName("node2"), Move.Mode.LIVE);
    Step flush =
        Step.layer(layer, "flush", move.from())
            .role(StepRole.FLUSHES_CACHE)
            .says("Flush", "it fails")
            .runs(Command.exec("false"))
            .build();

    Move.Outcome outcome =
        Move.run(
            site,
            new Move.Feasibility.Possible(
                move.base(),
                move.from(),
                move.to(),
                move.shifts(),
                Plan.of(List.of(flush)).then(move.plan()),
                move.vm(),
                move.doubts(),
                move.shortage()));

    assertThat(outcome).isInstanceOf(Move.Outcome.NotBegun.class);
    assertThat(desk.marks("node1")).contains("mysql.active", "store1.active", "r0.active");
  }

  @Test
  void everythingRunsAgainWhereItWas() throws IOException {
    assertThat(desk.cairn("apply", "--yes").exit()).isZero();
    ClusterConnection site = desk.site(new Impatient());
    Move.Feasibility feasibility =
        Move.plan(
            site.survey(),
            site.cluster().layer(new LayerName("mysql")),
            new NodeName("node2"),
            Move.Mode.LIVE);
    Move.Outcome outcome = Move.run(site, (Move.Feasibility.Possible) feasibility);
    assertThat(outcome).isInstanceOf(Move.Outcome.WentBack.class);
    assertThat(desk.marks("node1")).contains("mysql.active", "store1.active", "r0.active");
    assertThat(desk.marks("node2")).doesNotContain("mysql.active", "store1.active", "r0.active");
  }
}

package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.diagnostic.Takeover;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import io.cairn.plan.Selection;
import io.cairn.plan.TakeoverObstacles;
import io.cairn.shell.Reply;
import io.cairn.view.explain.Risks;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Status, move and the prediction agree, in a recorded cluster with faked lines. */
final class TakeoverTest {
  private static final NodeName ACTIVE = new NodeName("db1");
  private static final NodeName STANDBY = new NodeName("db2");
  private static final LayerName R0 = new LayerName("r0");

  private Context context;

  TakeoverTest() throws IOException {
    context =
        RisksTest.withCurrentFiles(
            PlanCasesTest.context(Path.of("src/test/resources/cases/plan/automatic/witness")));
  }

  private void add(NodeName node, String probe, String line) {
    String recorded = context.facts(node).orElseThrow().reply(probe).orElseThrow().out();
    context = RisksTest.withReply(context, node, probe, new Reply(0, recorded + line + "\n", ""));
  }

  private String answers() {
    String move =
        switch (Move.plan(context, context.cluster().layer(R0), STANDBY, Move.Mode.OFFLINE)) {
          case Refusal(var why, _) -> why.substring(0, why.indexOf(':'));
          case Move.Feasibility.Possible possible ->
              possible.notices().isEmpty() ? "moves" : "warns";
          case Move.Feasibility.AlreadyThere _ -> "there";
        };
    LiveState live = LiveState.of(context, Selection.ALL);
    Risks.Scenario crash =
        Risks.of(live, context).scenarios().stream()
            .filter(it -> it.fault().id().equals("node:db1"))
            .findFirst()
            .orElseThrow();
    return Verdict.of(live.status()).health() + " " + move + " " + crash.outcome();
  }

  @ParameterizedTest
  @CsvSource({
    "start r0 fault db.service is masked, DEGRADED NODE-24 UNCERTAIN",
    "start r0 doubt the check of the units did not finish, OK warns UNCERTAIN",
    "start r1 fault db.service is masked, OK moves FAILOVER"
  })
  void onlyAProvedFaultDegradesAndRefuses(String line, String expected) {
    add(STANDBY, "node:services", line);

    assertThat(answers()).isEqualTo(expected);
  }

  @Test
  void aDeletedUnitOfCairnsIsAFault() {
    context =
        RisksTest.withReply(
            context,
            STANDBY,
            "file:/etc/systemd/system/var-lib-postgresql.mount",
            new Reply(3, "", ""));

    assertThat(answers()).isEqualTo("ABSENT NODE-24 UNCERTAIN");
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql@17-main, 0.0.0.0, 127.0.0.1, DEGRADED SERVICE-11 UNCERTAIN",
    "postgresql@17-main, 10.1.0.30, *, DEGRADED SERVICE-11 UNCERTAIN",
    "postgresql@17-main, 10.1.0.30, 10.1.0.6, OK moves FAILOVER",
    "postgresql@17-main, 0.0.0.0, [::], OK moves FAILOVER",
    "haproxy, 0.0.0.0, 0.0.0.0, OK moves FAILOVER"
  })
  void aListenerCountsOnlyWhereTheServiceItselfListens(
      String unit, String needed, String held, String expected) {
    String line = "socket LISTEN 0      200    %s:5432 0.0.0.0:* cgroup:/system.slice/%s.service";
    add(ACTIVE, "service:db", line.formatted(needed, unit));
    add(STANDBY, "service:db", line.formatted(held, "haproxy"));

    assertThat(answers()).isEqualTo(expected);
  }

  @Test
  void everyCodeCountsAsItDeclares() {
    Drbd resource = (Drbd) context.cluster().layer(R0);
    Status seen = Status.of(context);
    for (Code code : Code.values()) {
      List<Finding> found = List.of(Finding.warning(code).at(Location.on(STANDBY, R0)));
      TakeoverObstacles obstacles = new TakeoverObstacles(context, found);
      boolean isProved = obstacles.proved(resource, STANDBY).isPresent();
      Status status =
          new Status(seen.cluster(), seen.observed(), seen.layers(), seen.aspects(), found);

      assertThat(isProved).as(code.id()).isEqualTo(code.takeover() == Takeover.PREVENTED);
      assertThat(isProved && Verdict.of(status).isHealthy()).as(code.id()).isFalse();
      assertThat(obstacles.automatic(resource, STANDBY))
          .as(code.id())
          .hasSize(code.takeover() == Takeover.POSSIBLE ? 0 : 1);
    }
  }

  @Test
  void unreplicatedDataOnTheActiveNodeStandsAgainstATakeover() {
    Finding outside =
        Finding.warning(Code.SERVICE_DATA_OUTSIDE).at(Location.on(ACTIVE, new LayerName("db")));

    assertThat(
            new TakeoverObstacles(context, List.of(outside))
                .automatic((Drbd) context.cluster().layer(R0), STANDBY))
        .containsExactly(outside);
  }

  @Test
  void neitherANoteNorTheActiveNodeNorAnotherLayerRefusesAMove() {
    TakeoverObstacles obstacles =
        new TakeoverObstacles(
            context,
            List.of(
                Finding.note(Code.NODE_CANNOT_START).at(Location.on(STANDBY, R0)),
                Finding.warning(Code.NODE_CANNOT_START).at(Location.on(ACTIVE, R0)),
                Finding.warning(Code.NODE_CANNOT_START)
                    .at(Location.on(STANDBY, new LayerName("r1")))));

    assertThat(obstacles.proved((Drbd) context.cluster().layer(R0), STANDBY)).isEmpty();
  }
}

package io.cairn.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.contract.Context;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.MemoryShortage;
import io.cairn.contract.step.Effect;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import io.cairn.survey.EditedCase;
import io.cairn.view.explain.Consequence;
import io.cairn.view.explain.Risks;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recorded nodes with faked memory. mysql runs on node1; web, where declared, is due on node2. */
final class SurvivorMemoryTest {
  private static final NodeName ONE = new NodeName("node1");
  private static final NodeName TWO = new NodeName("node2");
  private static final String WEB =
      """
      r1: { type: drbd, over: /dev/disk/by-id/virtio-store2, prefer: node2 }
      store2: { type: btrfs, over: r1, mount: /srv/store2 }
      web: { type: lxc, over: store2, image: debian/13, memory: 48G%s }
    """;
  private static final String PRIORITY = "priority: [mysql]";

  private final Path folder;

  SurvivorMemoryTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Context nodes(int first, int second, String more) throws IOException {
    return EditedCase.of(
        "erp/applied",
        folder,
        (name, text) ->
            text.replaceFirst(
                    "\\| \\d+\n\\| ---",
                    "| " + ((name.contains("node1") ? first : second) << 20) + "\n| ---")
                .replace("10.1.0.20/24 }", "10.1.0.20/24, memory: 48G }")
                .replace("failover: manual", more));
  }

  private static List<String> findings(Context context) {
    return Planner.findings(context).stream()
        .filter(it -> it.code().matches("NODE-2[678]"))
        .map(it -> it.code() + " " + it.seen())
        .toList();
  }

  private static Layer mysql(Context context) {
    return context.cluster().layer(new LayerName("mysql"));
  }

  private static Move.Feasibility move(Context context) {
    return Move.plan(context, mysql(context), TWO, Move.Mode.LIVE);
  }

  private static Consequence lossOfNode1(Context context) {
    return Risks.of(LiveState.of(context, Selection.ALL), context).scenarios().stream()
        .filter(it -> it.fault().id().equals("node:node1"))
        .findFirst()
        .orElseThrow()
        .consequences()
        .getFirst();
  }

  @Test
  void warnsOfEachSurvivor() throws IOException {
    assertThat(findings(nodes(64, 64, WEB.formatted(""))))
        .containsExactly(
            "NODE-26 without node2, 96 GiB of memory for mysql, web, where node1 has 60 GiB for guests",
            "NODE-26 without node1, 96 GiB of memory for mysql, web, where node2 has 60 GiB for guests");
  }

  @Test
  void aGuestThatYieldsNeedsNoMemory() throws IOException {
    assertThat(findings(nodes(64, 64, WEB.formatted(", yields: mysql")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"overcommit: 36G, 0", "overcommit: 35G, 2", "'overcommit: 36G, reserve: 5G', 2"})
  void honoursTheDeclaredMargins(String memory, int count) throws IOException {
    assertThat(findings(nodes(64, 64, WEB.formatted("") + "memory: { " + memory + " }")))
        .hasSize(count);
  }

  @Test
  void onlyWarnsWithoutPriority() throws IOException {
    Context context = nodes(64, 32, "");
    assertThat(Verdict.of(Status.of(context)).text()).isEqualTo("cases: healthy");
    assertThat(((Move.Feasibility.Possible) move(context)).notices())
        .anyMatch(it -> it.contains("NODE-26"));
    assertThat(MaintainNode.shortages(context, ONE)).hasSize(1);
    assertThat(lossOfNode1(context).text()).endsWith("may kill any workload on node2.");
    assertThat(new MemoryBudget(TWO, context).keepsOff(mysql(context))).isFalse();
  }

  @Test
  void countsTheGuestsOfAStackedResourceThatMovesWithItsLowerOne() throws IOException {
    Context context =
        EditedCase.of(
            "trio/applied",
            folder,
            (_, text) ->
                text.replaceFirst("\\| \\d+\n\\| ---", "| " + (32 << 20) + "\n| ---")
                    .replace(
                        "/srv/data }",
                        "/srv/data }\n  web: { type: lxc, over: data, image: debian/13, memory: 48G }"));
    Layer lower = context.cluster().layer(new LayerName("r0-lower"));

    Move.Feasibility move = Move.plan(context, lower, new NodeName("near2"), Move.Mode.LIVE);

    assertThat(((Move.Feasibility.Possible) move).notices()).anyMatch(it -> it.contains("NODE-26"));
  }

  @Test
  void refusesAMoveThatLeavesAGuestOff() throws IOException {
    Context context = nodes(64, 32, PRIORITY);
    assertThat(((Refusal) move(context)).why()).startsWith("mysql would not start");
    assertThatThrownBy(() -> MaintainNode.shortages(context, ONE))
        .hasMessageStartingWith("mysql would not start");
    assertThat(lossOfNode1(context).outcome()).isEqualTo(Consequence.Outcome.STOPS);
    assertThat(new MemoryBudget(TWO, context).keepsOff(mysql(context))).isTrue();
    assertThat(new MemoryBudget(TWO, context).startObstacle(mysql(context))).isPresent();
  }

  @Test
  void addingPriorityInterruptsNothing() throws IOException {
    assertThat(Planner.plan(nodes(64, 32, PRIORITY)).plan().steps())
        .allMatch(step -> step.effect() == Effect.SAFE)
        .filteredOn(step -> step.id().contains("admission"))
        .hasSize(2);
  }

  @Test
  void priorityDecidesOnlyAmongGuestsThatDoNotRun() throws IOException {
    Context context = nodes(64, 64, WEB.formatted("") + "priority: [web, mysql]");
    assertThat(new MemoryBudget(ONE, context).without(TWO).map(MemoryShortage::effect))
        .contains("web stays off on node1.");
    assertThat(new MemoryBudget(TWO, context).without(ONE).map(MemoryShortage::effect))
        .contains("mysql stays off on node2.");
  }

  @ParameterizedTest
  @CsvSource({"'', NODE-27", PRIORITY + ", NODE-28"})
  void reportsANodeThatIsTooFullAlready(String more, String code) throws IOException {
    assertThat(findings(nodes(32, 64, more))).singleElement().asString().startsWith(code);
  }

  @Test
  void refusesAnUnknownLayer() {
    assertThatThrownBy(() -> nodes(64, 64, "priority: [mysq]"))
        .hasMessageContaining("Rejected")
        .hasMessageContaining("'mysq'");
  }

  @ParameterizedTest
  @CsvSource({
    "state off, hvm no, 0",
    "host-memory 9200, hvm no, 0",
    "host-memory 9200, dom0 fixed, 2",
    "host-memory 8192, hvm no, 2"
  })
  void asksXenForTheMemory(String total, String dom0, int count) throws IOException {
    Context context =
        EditedCase.of(
            "xen/new",
            folder,
            (name, text) ->
                name.endsWith(".yaml")
                    ? text.replaceFirst("memory: \\w+", "memory: 8G")
                    : text + "= machine:run:web\n| %s\n| %s\n".formatted(total, dom0));
    assertThat(findings(context)).hasSize(count);
  }
}

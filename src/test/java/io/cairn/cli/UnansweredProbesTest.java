package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.UnansweredProbes;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.shell.Reply;
import io.cairn.view.status.MonitoringLine;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusJson;
import io.cairn.view.status.StatusText;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Recorded nodes, some of whose probes did not answer. */
@Tag("slow")
class UnansweredProbesTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");
  private static final String WHY = "cat (process 4711) was blocked in the kernel for 10 s";

  static List<String> built() {
    return List.of(
        "automatic/format-2",
        "backup/service",
        "database/applied",
        "erp/applied",
        "files/applied",
        "gluster/done",
        "lvm/applied",
        "machine/applied",
        "shared/done",
        "trio/applied",
        "vps/with-snapshots");
  }

  @ParameterizedTest
  @MethodSource("built")
  void neverTakesUnknownForAbsentOrHealthy(String name) throws IOException {
    Context whole = PlanCasesTest.context(CASES.resolve(name));
    NodeName node = whole.cluster().nodes().firstEntry().getKey();
    List<String> before = faults(Status.of(whole));
    SoftAssertions softly = new SoftAssertions();
    for (String probe : whole.facts(node).orElseThrow().replies().keySet()) {
      Context context = without(whole, node, List.of(probe), reply -> reply);
      Status status = Status.of(context);
      softly
          .assertThat(faults(status))
          .as(probe)
          .isSubsetOf(Stream.concat(before.stream(), Stream.of("NODE-19")).toList());
      softly.assertThat(Verdict.of(status).isHealthy()).as(probe).isFalse();
      softly.assertThat(Planner.plan(context).isRefused()).as(probe).isTrue();
    }
    softly.assertAll();
  }

  /** Failover and resolve start and stop layers whose probes may be blocked. */
  @ParameterizedTest
  @MethodSource("built")
  void startsAndStopsLayersAsEverWhenOnlyDrbdAndPacemakerAnswer(String name) throws IOException {
    Context whole = PlanCasesTest.context(CASES.resolve(name));
    for (NodeName node : whole.cluster().nodes().keySet()) {
      List<String> blocked =
          whole.facts(node).orElseThrow().replies().keySet().stream()
              .filter(
                  probe ->
                      probe.matches(
                          "(lvm|filesystem|lxc|service|machine|begins):.*|file:/(srv|var/lib/[^c]).*"))
              .toList();
      assertThat(startsAndStops(without(whole, node, blocked, reply -> reply), node))
          .isEqualTo(startsAndStops(whole, node));
    }
  }

  private static List<Step> startsAndStops(Context context, NodeName node) {
    return context.cluster().bottomUpOn(node).stream()
        .filter(layer -> context.cluster().mobility(layer).resource().isPresent())
        .flatMap(
            layer ->
                Stream.concat(
                    context.start(layer, node).stream(), context.stop(layer, node).stream()))
        .toList();
  }

  @Test
  void namesSuspendedIoFirstAndShowsWhatAnswered() throws IOException {
    Context whole = PlanCasesTest.context(CASES.resolve("files/applied"));
    NodeName node = whole.cluster().nodes().firstEntry().getKey();
    Context context =
        without(
            whole,
            node,
            List.of("drbd:node", "filesystem:contents"),
            reply ->
                new Reply(reply.exit(), reply.out().replace(" r-----", " s-----"), reply.err()));
    Status status = Status.of(context);

    assertThat(MonitoringLine.of(status).text())
        .matches("CAIRN CRITICAL - \\S+ failed: I/O on \\S+ is suspended on .*");
    assertThat(StatusJson.of(status)).contains("\"unanswered\"", WHY);
    assertThat(StatusText.of(status, PlanCasesTest.SCREEN)).contains("NODE-19", "DRBD-45", WHY);
  }

  @Test
  void keepsOtherResourcesKnown() throws IOException {
    Context whole = PlanCasesTest.context(CASES.resolve("files/applied"));
    Context context =
        without(whole, new NodeName("alpha"), List.of("drbd:archive-r"), reply -> reply);

    assertThat(Status.of(context).layers())
        .filteredOn(state -> state.health() != Health.OK)
        .extracting(state -> state.layer() + " on " + state.node() + " " + state.health())
        .containsExactly("archive-r on alpha UNKNOWN");
  }

  @Test
  void isUnknownToMonitoringWhereAllElseIsWell() throws IOException {
    Context whole = PlanCasesTest.context(CASES.resolve("erp/applied"));
    NodeName node = new NodeName("node1");
    Context context = without(whole, node, List.of("drbd:r0"), reply -> reply);

    assertThat(MonitoringLine.of(Status.of(context)).text())
        .startsWith("CAIRN UNKNOWN - cases: unknown: r0 on node1: unknown, no answer from drbd:r0");
    assertThat(
            context.cluster().layers().values().stream()
                .filter(layer -> !new UnansweredProbes(context).findings(layer).isEmpty()))
        .extracting(layer -> layer.name().text())
        .containsExactly("r0");
  }

  private static List<String> faults(Status status) {
    return Stream.of(
            status.findings().stream().map(Finding::code),
            status.layers().stream()
                .filter(state -> state.health() != Health.UNKNOWN)
                .map(state -> state.layer() + " on " + state.node() + " " + state.health()),
            status.aspects().stream()
                .filter(state -> state.health() != Health.UNKNOWN)
                .map(state -> state.aspect() + " of " + state.node() + " " + state.health()))
        .flatMap(faults -> faults)
        .toList();
  }

  private static Context without(
      Context whole, NodeName node, List<String> probes, UnaryOperator<Reply> change) {
    NodeFacts facts = whole.facts(node).orElseThrow();
    Map<String, Reply> replies = new HashMap<>(facts.replies());
    probes.forEach(replies::remove);
    replies.replaceAll((_, reply) -> change.apply(reply));
    var nodes = new LinkedHashMap<>(whole.observed().nodes());
    nodes.put(
        node,
        new NodeSurvey.Answered(
            new NodeFacts(facts.system(), facts.blocks(), facts.mounts(), replies)
                .withUnanswered(
                    probes.stream().collect(Collectors.toMap(probe -> probe, _ -> WHY)))));
    return Context.of(whole.cluster(), new Observed(nodes), whole.engines());
  }
}

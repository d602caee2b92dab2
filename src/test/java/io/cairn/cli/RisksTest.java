package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.app.session.AllEngines;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Raid;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import io.cairn.shell.Reply;
import io.cairn.view.explain.Consequence.Outcome;
import io.cairn.view.explain.Fault;
import io.cairn.view.explain.Risks;
import io.cairn.view.status.Differences;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The predicted effects of single failures, for the examples and for recorded cases. */
class RisksTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");

  private static final String STORAGE =
      """
      cluster: storage
      nodes:
        n1: { ssh: root@10.1.0.5 }
      layers:
        p1: { type: partition, over: /dev/disk/by-id/virtio-a, size: 10G }
        p2: { type: partition, over: /dev/disk/by-id/virtio-b, size: 10G }
        p3: { type: partition, over: /dev/disk/by-id/virtio-c, size: 10G }
        store: { type: raid1, over: [p1, p2, p3] }
        main: { type: vg, over: [store, /dev/disk/by-id/virtio-ssd] }
        work: { type: lv, over: main, on: store, size: 5G, cache: { on: /dev/disk/by-id/virtio-ssd, size: 1G, mode: writethrough } }
        data: { type: xfs, over: work, mount: /srv/data }
      """;

  private static final String PROXY =
      """
      cluster: proxy
      nodes:
        web1: { ssh: root@10.1.0.5 }
        web2: { ssh: root@10.1.0.6 }
      networks:
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        nginx: { type: service, nodes: [web1, web2], unit: nginx.service, packages: [nginx], ready: 80 }
        ip: { type: vip, over: nginx, network: lan, address: 10.1.0.30/24 }
      """;

  static List<Path> examples() throws IOException {
    return DiagramSvgTest.examples();
  }

  private static Cluster cluster(String text) {
    return switch (ClusterFile.parse("cluster.yaml", text)) {
      case ParseResult.Parsed(var parsed) -> parsed.cluster();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems.toString());
    };
  }

  private static Risks declared(String text) {
    return Risks.of(cluster(text), AllEngines.build());
  }

  private static Risks live(Context context) {
    return Risks.of(LiveState.of(context, Selection.ALL), context);
  }

  private static Risks.Scenario scenario(Risks risks, String id) {
    return risks.scenarios().stream()
        .filter(it -> it.fault().id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  /** Every effect, also of the failures that the text view only lists. */
  private static String all(Risks risks) {
    StringBuilder all = new StringBuilder();
    for (Risks.Scenario scenario : risks.scenarios()) {
      all.append(scenario.fault().id()).append('\n');
      scenario
          .consequences()
          .forEach(
              it ->
                  all.append(
                      "  %s: %s. %s\n".formatted(it.subject(), it.outcome().words(), it.text())));
    }
    return all.toString();
  }

  @ParameterizedTest
  @MethodSource("examples")
  void predictsEveryFailureOfTheExample(Path file) throws IOException {
    Golden.check(
        "risks/" + file.getFileName().toString().replace(".yaml", ".txt"),
        all(Risks.of(DiagramSvgTest.cluster(file), AllEngines.build())));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "automatic/standby-lost-with-bmc",
        "erp/secondary-on-both",
        "erp/link-cut",
        "erp/disk-failed",
        "erp/node-off",
        "trio/far-in-use",
        "gluster/lost-brick"
      })
  void startsFromTheSurveyedState(String name) throws IOException {
    Golden.check(
        "risks/" + name.replace('/', '-') + ".txt",
        all(live(PlanCasesTest.context(CASES.resolve(name)))));
  }

  @Test
  void anAppliedClusterFailsOverAutomatically() throws IOException {
    Context applied = withCurrentFiles(PlanCasesTest.context(CASES.resolve("automatic/witness")));
    assertThat(Planner.plan(applied).plan().steps()).isEmpty();
    assertThat(scenario(live(applied), "node:db1").outcome()).isEqualTo(Outcome.FAILOVER);
    Golden.check("risks/automatic-witness.txt", all(live(applied)));
  }

  @Test
  void promisesNoTakeoverWithAnotherFencePeerHandler() throws IOException {
    Context applied = withCurrentFiles(PlanCasesTest.context(CASES.resolve("automatic/witness")));
    Context edited =
        withFile(applied, new NodeName("db2"), "/usr/local/lib/cairn/fence-peer.sh", "exit 1\n");
    assertThat(scenario(live(edited), "node:db1").outcome()).isEqualTo(Outcome.UNCERTAIN);
  }

  /** The recording with each file as the plan would write it, so that scripts may change. */
  static Context withCurrentFiles(Context recorded) {
    Context context = recorded;
    for (Step step : Planner.plan(recorded).plan().steps()) {
      for (Command command : step.commands()) {
        if (command instanceof Command.Put(var file)
            && file.content() instanceof ManagedFile.Content.Whole(var text)) {
          context = withFile(context, step.node(), file.path(), text);
        }
      }
    }
    return context;
  }

  private static Context withFile(Context context, NodeName node, String path, String text) {
    return withReply(context, node, "file:" + path, new Reply(0, text, ""));
  }

  static Context withReply(Context context, NodeName node, String probe, Reply reply) {
    NodeFacts facts = context.facts(node).orElseThrow();
    Map<String, Reply> replies = new HashMap<>(facts.replies());
    replies.put(probe, reply);
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>(context.observed().nodes());
    nodes.put(
        node,
        new NodeSurvey.Answered(
            new NodeFacts(facts.system(), facts.blocks(), facts.mounts(), replies)));
    return Context.of(context.cluster(), new Observed(nodes), context.engines());
  }

  @Test
  void pacemakerDoesNotWatchTheLinkOfAServiceWithoutAFloatingIp() throws IOException {
    String text = Files.readString(CASES.resolve("automatic/witness/cluster.yaml"));
    String without = text.replaceFirst("  ip: .*\n", "").replace("[data, ip]", "data");
    assertThat(scenario(declared(text), "link:db1:eth0").outcome()).isEqualTo(Outcome.FAILOVER);
    assertThat(scenario(declared(without), "link:db1:eth0").consequences())
        .singleElement()
        .satisfies(
            it -> {
              assertThat(it.outcome()).isEqualTo(Outcome.MANUAL);
              assertThat(it.text()).contains("Nothing fails over", "`cairn failover r0 db2`");
            });
  }

  /** The recorded healthy cluster, with a change to its status. */
  private static Outcome activeNodeLost(List<Finding> findings, Differences differences)
      throws IOException {
    Context context = PlanCasesTest.context(CASES.resolve("automatic/witness"));
    Status seen = Status.of(context);
    Status status =
        new Status(seen.cluster(), seen.observed(), seen.layers(), seen.aspects(), findings);
    return scenario(Risks.of(new LiveState(status, differences, Map.of()), context), "node:db1")
        .outcome();
  }

  @ParameterizedTest
  @CsvSource({
    "HA-01, db2, UNCERTAIN",
    "HA-03, db1, UNCERTAIN",
    "HA-04, db2, UNCERTAIN",
    "HA-06, db2, UNCERTAIN",
    "HA-07, db2, UNCERTAIN",
    "HA-13, db2, UNCERTAIN",
    "HA-17, db2, UNCERTAIN",
    "HA-18, db2, UNCERTAIN",
    "HA-20, db1, UNCERTAIN",
    "HA-25, db2, UNCERTAIN",
    "HA-26, db2, UNCERTAIN",
    "SERVICE-07, db2, UNCERTAIN",
    "NODE-24, db2, UNCERTAIN",
    "NODE-24, arbiter, FAILOVER",
    "HA-09, db2, MANUAL",
    "HA-09, db1, FAILOVER",
    "HA-02, db1, FAILOVER",
    "HA-19, db1, FAILOVER",
    "HA-02 HA-19, db1, MANUAL",
    "HA-05, db1, FAILOVER"
  })
  void promisesATakeoverOnlyIfNoFindingStandsAgainstIt(String codes, String node, Outcome expected)
      throws IOException {
    List<Finding> findings =
        Stream.of(Code.values())
            .filter(code -> codes.contains(code.id()))
            .map(code -> Finding.warning(code).at(Location.of(new NodeName(node))))
            .toList();
    assertThat(activeNodeLost(findings, Differences.NONE)).isEqualTo(expected);
  }

  @Test
  void promisesNoTakeoverWithPendingStepsOrWithoutAPlan() throws IOException {
    Differences pending =
        Differences.of(Planner.plan(PlanCasesTest.context(CASES.resolve("erp/container-stopped"))));
    assertThat(activeNodeLost(List.of(), pending)).isEqualTo(Outcome.UNCERTAIN);
    assertThat(activeNodeLost(List.of(), new Differences(List.of(), Differences.Knowledge.REFUSED)))
        .isEqualTo(Outcome.UNCERTAIN);
  }

  @Test
  void onlyThePairFailsOverAutomatically() throws IOException {
    Golden.check(
        "risks/automatic-with-third-replica.txt",
        all(declared(Files.readString(CASES.resolve("automatic/third-copy/cluster.yaml")))));
  }

  @Test
  void aBmcAloneDoesNotSurviveAPowerCut() throws IOException {
    Risks risks =
        declared(
            Files.readString(CASES.resolve("automatic/witness/cluster.yaml"))
                .replace(", watchdog]", "]"));
    assertThat(risks.singlePoints())
        .extracting(it -> it.fault().id())
        .containsExactly("power:db1", "power:db2");
  }

  @Test
  void aBondSurvivesTheLossOfAMember() throws IOException {
    String bonded =
        Files.readString(Path.of("examples/database.yaml"))
            .replace(
                "interface: eth0",
                "interface: bond0, bond: { members: [eth0, eth2], mode: active-backup }");
    assertThat(declared(bonded).singlePoints())
        .extracting(it -> it.fault().id())
        .containsExactly("node:db1");
  }

  @Test
  void aThreeWayMirrorStaysRedundantAndALostCacheNeedsACommand() {
    assertThat(declared(STORAGE).scenarios())
        .extracting(Risks.Scenario::outcome)
        .containsExactly(
            Outcome.STOPS, Outcome.CONTINUES, Outcome.CONTINUES, Outcome.CONTINUES, Outcome.MANUAL);
  }

  @Test
  void aDegradedArrayTakesItsReplicaWithIt() throws IOException {
    Context context = PlanCasesTest.context(CASES.resolve("vps/with-snapshots"));
    Status seen = Status.of(context);
    List<LayerState> states =
        seen.layers().stream()
            .map(
                it ->
                    context.cluster().layer(it.layer()) instanceof Raid
                        ? new LayerState(
                            it.layer(),
                            it.node(),
                            Health.DEGRADED,
                            it.activity(),
                            "",
                            it.fill(),
                            List.of())
                        : it)
            .toList();
    Status degraded =
        new Status(seen.cluster(), seen.observed(), states, seen.aspects(), List.of());
    assertThat(all(live(context))).doesNotContain("is assumed to fail");
    assertThat(Risks.of(new LiveState(degraded, Differences.NONE, Map.of()), context).scenarios())
        .filteredOn(it -> it.fault() instanceof Fault.Disk)
        .isNotEmpty()
        .allSatisfy(
            it ->
                assertThat(it.consequences())
                    .singleElement()
                    .satisfies(
                        effect -> {
                          assertThat(effect.subject()).startsWith("r0");
                          assertThat(effect.text()).contains("is assumed to fail with this disk");
                        }));
  }

  @Test
  void ofTwoGlusterReplicasOnlyTheFirstKeepsQuorum() throws IOException {
    Risks risks =
        declared(
            Files.readString(Path.of("examples/gluster.yaml"))
                .replace("[g1, g2, g3]", "[g1, g2]")
                .replace("replica: 3", "replica: 2"));
    assertThat(scenario(risks, "node:g1").outcome()).isEqualTo(Outcome.STOPS);
    assertThat(scenario(risks, "node:g2").outcome()).isEqualTo(Outcome.NO_REDUNDANCY);
  }

  @Test
  void aServiceWithoutStorageContinuesOnItsOtherNode() {
    Risks risks = declared(PROXY);
    assertThat(risks.scenarios()).hasSize(4).allMatch(it -> it.outcome() == Outcome.NO_REDUNDANCY);
  }

  @ParameterizedTest
  @CsvSource({"OK, NO_REDUNDANCY", "ABSENT, STOPS", "FAILED, STOPS", "UNKNOWN, STOPS"})
  void aFloatingIpMovesOnlyToANodeWhereItIsHealthy(Health standby, Outcome expected) {
    Cluster cluster = cluster(PROXY);
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>();
    cluster.nodes().keySet().forEach(it -> nodes.put(it, new NodeSurvey.Unreachable("not asked")));
    Context context = Context.of(cluster, new Observed(nodes), AllEngines.build());
    List<LayerState> states =
        List.of(
            state("nginx", "web1", Health.OK, Activity.inUse("running")),
            state("nginx", "web2", Health.OK, Activity.inUse("running")),
            state("ip", "web1", Health.OK, Activity.inUse("here")),
            state("ip", "web2", standby, Activity.STANDBY));
    Status status = new Status(cluster, context.observed(), states, List.of(), List.of());
    Risks risks = Risks.of(new LiveState(status, Differences.NONE, Map.of()), context);
    assertThat(scenario(risks, "node:web1").outcome()).isEqualTo(expected);
    assertThat(scenario(risks, "node:web2").outcome()).isEqualTo(Outcome.NO_REDUNDANCY);
  }

  private static LayerState state(String layer, String node, Health health, Activity activity) {
    return new LayerState(
        new LayerName(layer),
        new NodeName(node),
        health,
        activity,
        "",
        Optional.empty(),
        List.of());
  }

  @Test
  void theCommandPrintsTextOrJson(@TempDir Path folder) throws IOException {
    Desk desk = new Desk(folder);
    assertThat(desk.cairn("explain").err()).contains("either a LAYER or --risks");
    assertThat(desk.cairn("explain", "r0", "--risks").exit()).isEqualTo(1);
    assertThat(desk.cairn("explain", "--risks", "--live").out()).contains("in its present state");
    SoftAssertions softly = new SoftAssertions();
    softly.check(() -> Golden.check("risks/command.txt", desk.cairn("explain", "--risks").out()));
    softly.check(
        () -> Golden.check("risks/command.json", desk.cairn("explain", "--risks", "--json").out()));
    softly.assertAll();
  }
}

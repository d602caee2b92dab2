package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.cli.FailoverTest;
import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.contract.Measured;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.fact.Probe;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Takeover;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.ClusterConnection;
import io.cairn.operate.ManualFailover;
import io.cairn.operate.Refusal;
import io.cairn.plan.TakeoverObstacles;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The survey of {@code cairn failover} leads to the same result as the full one. */
final class ShortSurveyTest {
  private static final Engines SHORT = AllEngines.build().forFailover();

  @Test
  void noOmittedEngineHasAFindingAgainstATakeover() throws IOException {
    List<Engine> omitted =
        AllEngines.build().all().stream().filter(each -> each.forFailover().isEmpty()).toList();

    assertThat(omitted)
        .extracting(Engine::name)
        .containsExactly("firewall", "wireguard", "backup", "notify", "ups");
    for (Engine engine : omitted) {
      assertThat(engine.getClass().getInterfaces())
          .isSubsetOf(List.of(Engine.class, Measured.class));
      try (Stream<Path> files =
          Files.walk(Path.of("src/main/java/io/cairn/engine", engine.name()))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(
                  Pattern.compile("\\bCode\\.([A-Z_0-9]+)")
                      .matcher(Files.readString(file))
                      .results()
                      .map(name -> Code.valueOf(name.group(1))))
              .allMatch(code -> code.takeover() == Takeover.POSSIBLE);
        }
      }
    }
    assertThat(List.of(Code.NODE_DISK_FAILING, Code.NODE_NOT_INSTALLABLE))
        .allMatch(code -> code.takeover() == Takeover.POSSIBLE);
  }

  @Test
  @Tag("slow")
  void everyRecordedClusterGetsTheSameRefusalOrPlanAndWarnings() throws IOException {
    List<ManualFailover.Feasibility> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources/cases/plan"))) {
      for (Path facts : files.filter(path -> path.endsWith("facts")).toList()) {
        Context full = PlanCasesTest.context(facts.resolveSibling(""));
        Context brief = shortened(full);
        // a skipped fact that is taken for absent would add a finding
        assertThat(TakeoverObstacles.of(brief).findings())
            .as("%s", facts)
            .isSubsetOf(TakeoverObstacles.of(full).findings());
        List<ManualFailover.Feasibility> expected = failovers(full);
        assertThat(failovers(brief)).as("%s", facts).isEqualTo(expected);
        all.addAll(expected);
      }
    }
    assertThat(all)
        .hasAtLeastOneElementOfType(Refusal.class)
        .anyMatch(
            each ->
                each instanceof ManualFailover.Feasibility.Possible it && !it.doubts().isEmpty());
  }

  /** Of each resource to each of its nodes, with one or all of its other nodes dead. */
  private static List<ManualFailover.Feasibility> failovers(Context context) {
    List<ManualFailover.Feasibility> results = new ArrayList<>();
    for (Layer layer : context.cluster().bottomUp()) {
      if (layer instanceof Drbd resource) {
        List<NodeName> nodes = context.cluster().nodesOf(resource);
        for (NodeName to : nodes) {
          List<NodeName> others = nodes.stream().filter(node -> !node.equals(to)).toList();
          Stream.concat(Stream.of(Set.copyOf(others)), others.stream().map(Set::of))
              .distinct()
              .forEach(dead -> results.addAll(failovers(context, resource, to, dead)));
        }
      }
    }
    return results;
  }

  private static List<ManualFailover.Feasibility> failovers(
      Context context, Drbd resource, NodeName to, Set<NodeName> dead) {
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>(context.observed().nodes());
    dead.forEach(node -> nodes.put(node, new NodeSurvey.Unreachable("no route to host")));
    Context after = Context.of(context.cluster(), new Observed(nodes), context.engines());
    var unasked =
        new ClusterConnection(
            context.cluster(), context.engines(), List.of(), new FailoverTest.Nobody());
    return Stream.of(Set.<Drbd>of(), Set.of(resource))
        .map(
            loss ->
                ManualFailover.plan(
                    unasked, after, resource, to, new ManualFailover.Word(dead, loss)))
        .toList();
  }

  private static Context shortened(Context full) {
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>(full.observed().nodes());
    nodes.replaceAll(
        (node, survey) ->
            survey instanceof NodeSurvey.Answered(var facts)
                ? new NodeSurvey.Answered(only(Replay.probes(full.cluster(), node, SHORT), facts))
                : survey);
    return Context.of(full.cluster(), new Observed(nodes), SHORT);
  }

  /** SharedQueriesTest shows that the real script's replies differ in just this way. */
  private static NodeFacts only(List<Probe> probes, NodeFacts facts) {
    List<String> names = probes.stream().map(Probe::name).toList();
    Map<String, Reply> replies = new HashMap<>(facts.replies());
    replies.keySet().retainAll(names);
    replies.computeIfPresent(
        NotifyMarker.PROBE,
        (_, reply) ->
            new Reply(
                0,
                reply.out().replaceAll("(?m)^(smart .*\n|no lists\n|\\S+:\n( .*\n)+)", "")
                    + "apt not asked\n",
                ""));
    Map<String, String> unanswered = new HashMap<>(facts.unanswered());
    unanswered.keySet().retainAll(names);
    return new NodeFacts(
            facts.system(), facts.blocks(), facts.mounts(), replies, facts.previousNames())
        .withUnanswered(unanswered);
  }
}

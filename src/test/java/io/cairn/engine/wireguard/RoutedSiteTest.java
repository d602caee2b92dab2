package io.cairn.engine.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.UnmetNeeds;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

/** Whole plans for a third replica in another subnet, from a recording of blank nodes. */
class RoutedSiteTest {
  private static final String ROUTED =
      """
      cluster: trio
      nodes:
        near1: { ssh: root@10.30.0.5, address: 10.30.254.5 }
        near2: { ssh: root@10.30.0.6, address: 10.30.254.6 }
        far:   { ssh: root@10.31.0.7, address: 10.31.0.7 }
      firewall: true
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-store, address: 10.30.0.30, protocol: { far: A }, link: { far: wan }, rate: { far: 8M } }
        data: { type: ext4, over: r0, mount: /srv/data }
      networks:
        replication: { subnet: 10.30.254.0/24, interface: eth1, nodes: [near1, near2] }
        lan:         { subnet: 10.30.0.0/24, interface: eth0, nodes: [near1, near2] }
        drlan:       { subnet: 10.31.0.0/24, interface: eth0, nodes: [far] }
      """;

  private static final String TUNNELED =
      ROUTED.replace("10.30.0.30", "10.99.0.30").replace(", address: 10.31.0.7", "")
          + "  wan: { subnet: 10.99.0.0/24, interface: wan0, wireguard: { port: 51820, address: { near1: 10.99.0.1, near2: 10.99.0.2, far: 10.99.0.3 } } }\n";

  @Test
  void onlyTheStackedResourceUsesTheTunnel() throws IOException {
    List<Step> steps = plan(TUNNELED);

    assertThat(text(steps, "r0-lower/configure@near1"))
        .contains("10.30.254.6:")
        .doesNotContain("10.99.");
    assertThat(text(steps, "r0/configure@near2"))
        .contains("10.99.0.30/24 dev wan0", "10.99.0.3:", "needs tunnels set on near2")
        .doesNotContain("arping");
    assertThat(text(steps, "firewall/change@near1"))
        .contains("udp dport 51820 accept", "10.99.0.3, 10.99.0.30 } tcp");
    assertThat(text(steps, "time/configure@far")).contains("server 10.99.0.1 ");
    assertThat(text(steps, "network/change@near1")).doesNotContain("wan0");
  }

  @Test
  void aRoutedFloatingIpIsAnnouncedToTheRouter() throws IOException {
    List<Step> steps = plan(ROUTED);

    assertThat(text(steps, "r0-lower/configure@near1")).contains("10.30.254.6:");
    assertThat(text(steps, "r0/configure@near2"))
        .contains("10.30.0.30/24 dev eth0", "10.31.0.7:", "arping -U -q -c 2 -I eth0 10.30.0.30");
  }

  private static String text(List<Step> steps, String id) {
    assertThat(Stack.ids(steps)).contains(id);
    return Stack.text(steps.stream().filter(step -> step.id().equals(id)).toList());
  }

  private static List<Step> plan(String file) throws IOException {
    Context recorded = PlanCasesTest.context(Path.of("src/test/resources/cases/plan/trio/fresh"));
    Cluster cluster = Stack.file(file).context().cluster();
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>();
    for (NodeName node : cluster.nodes().keySet()) {
      NodeFacts facts = recorded.facts(node).orElseThrow();
      Map<String, Reply> replies = new HashMap<>(facts.replies());
      // faked: the third node's subnet, apt's lists, and empty replies to the probes that the
      // recording lacks
      replies.replaceAll(
          (_, reply) ->
              new Reply(reply.exit(), reply.out().replace("10.30.0.7", "10.31.0.7"), reply.err()));
      replies.put(NotifyMarker.PROBE, new Reply(0, "no lists\n", ""));
      recorded.engines().all().stream()
          .flatMap(engine -> engine.probes(cluster, node).stream())
          .forEach(
              probe ->
                  replies.putIfAbsent(
                      probe.name(), new Reply(probe.onlyFile().isPresent() ? 3 : 0, "", "")));
      nodes.put(
          node,
          new NodeSurvey.Answered(
              new NodeFacts(facts.system(), facts.blocks(), facts.mounts(), replies)));
    }
    Context context = Context.of(cluster, new Observed(nodes), recorded.engines());
    Planner.Result result = Planner.plan(context);
    assertThat(result.isRefused()).as("%s", result.findings()).isFalse();
    assertThat(new UnmetNeeds(result.plan().steps(), context).all()).isEmpty();
    return result.plan().steps();
  }
}

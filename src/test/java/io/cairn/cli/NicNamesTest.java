package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.engine.network.NetworkEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recorded clusters in which one node has other NIC names, and networks of some nodes. */
class NicNamesTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");

  @ParameterizedTest
  @CsvSource({
    "erp/fresh, 1",
    "automatic/new, 1",
    "trio/fresh, 1",
    "trio/fresh, 2",
    "netplan/fresh, 0"
  })
  void eachNodeGetsTheSameStepsWithItsOwnNames(String name, int index, @TempDir Path folder)
      throws IOException {
    Context before = PlanCasesTest.context(CASES.resolve(name));
    List<NodeName> nodes = List.copyOf(before.cluster().nodes().keySet());
    NodeName renamed = nodes.get(index);
    String byNode =
        nodes.stream()
            .map(node -> node + (node.equals(renamed) ? ": enp3s0f$1" : ": eth$1"))
            .collect(Collectors.joining(", ", "interface: { ", " }"));
    PlanCasesTest.copy(
        CASES.resolve(name),
        folder,
        (file, text) ->
            file.equals(renamed + ".txt")
                ? rename(text)
                : file.equals("cluster.yaml")
                    ? text.replaceAll("interface: eth(\\d)", byNode)
                    : text);
    Context after = PlanCasesTest.context(folder);

    assertThat(steps(after, renamed)).contains("enp3s0f");
    for (NodeName node : nodes) {
      String usual = steps(before, node);
      assertThat(steps(after, node)).isEqualTo(node.equals(renamed) ? rename(usual) : usual);
    }
  }

  @Test
  void aNodeWithoutTheNetworkIsNotAskedForItsNic() {
    Cluster cluster =
        Stack.file(
                """
                cluster: c
                nodes: { a: { ssh: root@10.1.0.5 }, b: { ssh: root@10.2.0.6 } }
                networks: { lan: { subnet: 10.1.0.0/24, interface: eth0, nodes: [a], bridge: br0 } }
                layers: { data: { type: ext4, over: /dev/disk/by-id/virtio-a, mount: /srv/data } }
                """)
            .context()
            .cluster();

    assertThat(new NetworkEngine().probes(cluster, new NodeName("a"))).isNotEmpty();
    assertThat(new NetworkEngine().probes(cluster, new NodeName("b"))).isEmpty();
  }

  private static String rename(String text) {
    return text.replaceAll("\\beth(\\d)\\b", "enp3s0f$1");
  }

  /** Without the digests, which differ with the contents of a file. */
  private static String steps(Context context, NodeName node) {
    List<Step> steps =
        context.engines().all().stream()
            .flatMap(engine -> engine.plan(context).stream())
            .filter(step -> step.node().equals(node))
            .toList();
    return Stack.text(steps).replaceAll("[0-9a-f]{64}", "DIGEST");
  }
}

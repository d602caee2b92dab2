package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.name.NodeName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChronyConfigTest {
  @ParameterizedTest
  @CsvSource({"a, 10.1.0.2, 10.1.0.3", "client, 10.1.0.1, 10.1.0.2"})
  void avoidsANetworkThatSomeNodesLack(String node, String first, String second) {
    String text =
        """
        cluster: test
        nodes:
          a: { ssh: root@10.1.0.1, address: 10.2.0.1 }
          b: { ssh: root@10.1.0.2, address: 10.2.0.2 }
          client: { ssh: root@10.1.0.3 }
        networks:
          storage: { subnet: 10.2.0.0/24, interface: eth1, nodes: [a, b] }
          lan: { subnet: 10.1.0.0/24, interface: eth0 }
        layers:
          r0: { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [a, b] }
        failover: manual
        """;
    var parsed = (ParseResult.Parsed) ClusterFile.parse("test.yaml", text);

    assertThat(ChronyConfig.peers(parsed.file().cluster(), new NodeName(node)))
        .map(Object::toString)
        .containsExactly(first, second);
  }
}

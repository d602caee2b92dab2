package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.name.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChronyConfigTest {
  private static final String FILE =
      """
      cluster: test
      nodes:
        a: { ssh: root@10.1.0.1, address: 10.2.0.1 }
        b: { ssh: root@10.1.0.2, address: 10.2.0.2 }
        client: { ssh: root@10.1.0.3 }
      networks:
        storage: { subnet: 10.2.0.0/24, interface: eth1 }
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        r0: { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [a, b] }
      failover: manual
      """;

  @ParameterizedTest
  @ValueSource(strings = {"eth1", "eth1, nodes: [a, b]"})
  void avoidsANetworkThatSomeNodesLack(String storage) {
    String text = FILE.replace("eth1", storage);

    assertThat(peers(text, "a")).containsExactly("10.1.0.2", "10.1.0.3");
    assertThat(peers(text, "client")).containsExactly("10.1.0.1", "10.1.0.2");
  }

  @Test
  void keepsTheReplicationNetworkForANodeThatIsRoutedThere() {
    String text =
        FILE.replace("10.1.0.3 }", "10.1.0.3, address: 10.3.0.3 }")
            .replace("networks:\n", "networks:\n  far: { subnet: 10.3.0.0/24, interface: eth2 }\n");

    assertThat(peers(text, "a")).containsExactly("10.2.0.2", "10.3.0.3");
  }

  @Test
  void keepsTheReplicationNetworkForAReplicaOutsideTheLan() {
    String text =
        FILE.replace(
            "networks:\n",
            """
              c: { ssh: root@192.0.2.4, address: 10.3.0.4 }
            networks:
              far: { subnet: 10.3.0.0/24, interface: eth2 }
            """);

    assertThat(peers(text, "c")).containsExactly("10.2.0.1", "10.2.0.2", "10.1.0.3");
  }

  @Test
  void keepsTheReplicationNetworkIfAMemberHasNoOtherKnownAddress() {
    String text = FILE.replace("root@10.1.0.2", "root@b.example.org");

    assertThat(peers(text, "b")).containsExactly("10.2.0.1", "10.1.0.3");
  }

  private static List<String> peers(String text, String node) {
    var parsed = (ParseResult.Parsed) ClusterFile.parse("test.yaml", text);
    return ChronyConfig.peers(parsed.file().cluster(), new NodeName(node)).stream()
        .map(Object::toString)
        .toList();
  }
}

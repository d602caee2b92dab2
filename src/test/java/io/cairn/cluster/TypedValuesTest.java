package io.cairn.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.graph.Layer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TypedValuesTest {
  @ParameterizedTest
  @ValueSource(strings = {"1", "010", "1.10", "0x1F", "True"})
  void anUnquotedContentIsTheTextAsTyped(String typed) {
    assertThat(service(typed)).isEqualTo(service('"' + typed + '"'));
  }

  private static Layer service(String content) {
    return Stack.of(
            """
   data: { type: ext4, over: /dev/vdb, nodes: [n1], mount: /srv/data }
   web: { type: service, over: data, unit: nginx, files: { /etc/a: { content: %s } } }
   """
                .formatted(content))
        .layer("web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kvm", "xen"})
  void disksOfAVmPointToOver(String type) {
    String text =
        """
   cluster: test
   nodes: { n1: { ssh: root@10.1.0.5 } }
   layers: { vm: { type: %s, over: /dev/vdb, image: debian/13, disks: [data] } }
   """
            .formatted(type);
    assertThat(ClusterFile.parse("test.yaml", text)).asString().contains("in 'over'");
  }
}

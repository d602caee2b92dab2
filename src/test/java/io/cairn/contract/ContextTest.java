package io.cairn.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.graph.name.NodeName;
import org.junit.jupiter.api.Test;

class ContextTest {
  @Test
  void aLayerIsActiveOnItsOwnNodesOnly() {
    Stack stack =
        Stack.of(
                """
                vg: { type: vg, over: /dev/disk/by-id/virtio-data, nodes: [n1, n2] }
                lv: { type: lv, over: vg, size: 100M, nodes: [n2] }
                data: { type: ext4, over: lv, mount: /srv/data }
                """)
            .with(new LvmEngine())
            .with(new FileSystemEngine());
    assertThat(stack.context().activeOn(stack.layer("data"))).containsExactly(new NodeName("n2"));
  }
}

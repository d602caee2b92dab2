package io.cairn.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import org.junit.jupiter.api.Test;

class NeighborsTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");

  private final Cluster cluster =
      Stack.of(
              """
          md: { type: raid1, over: [/dev/disk/by-id/virtio-b, /dev/disk/by-id/virtio-c] }
          vg: { type: vg, over: md }
          lv: { type: lv, over: vg, size: 1G }
          r0: { type: drbd, over: { n1: lv, n2: /dev/disk/by-id/virtio-d } }
          data: { type: ext4, over: r0, mount: /srv/data }
          """)
          .context()
          .cluster();

  /** The group and its volume stand in for two layers that pass their size through. */
  private final Neighbors neighbors = new Neighbors(cluster, LvmLayer.class::isInstance);

  @Test
  void looksUpThroughIntermediatesAndStopsAtTheConsumer() {
    assertThat(neighbors.consumers(layer("md"))).containsExactly(layer("r0"));
    assertThat(neighbors.intermediates(layer("md"))).containsExactly(layer("vg"), layer("lv"));
    assertThat(neighbors.upToConsumers(layer("md")))
        .containsExactly(layer("vg"), layer("lv"), layer("r0"));
  }

  @Test
  void findsAConsumerOnlyWhereItUsesTheLayer() {
    assertThat(neighbors.consumers(layer("md"), N1)).containsExactly(layer("r0"));
    assertThat(neighbors.consumers(layer("md"), N2)).isEmpty();
  }

  @Test
  void looksDownThroughIntermediates() {
    assertThat(neighbors.provider(cluster.below(layer("r0"), N1), N1)).contains(layer("md"));
    assertThat(neighbors.provider(cluster.below(layer("r0"), N2), N2)).isEmpty();
  }

  private Layer layer(String name) {
    return cluster.layer(new LayerName(name));
  }
}

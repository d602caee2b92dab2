package io.cairn.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.contract.Stack;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptedLossTest {
  @Test
  void namesAGlusterVolumeOrALayerOverDrbd() {
    Cluster cluster =
        Stack.of(
                """
        brick: { type: xfs, over: /dev/disk/by-id/virtio-brick, mount: /srv/brick }
        r0: { type: drbd, over: /dev/disk/by-id/virtio-data }
        data: { type: ext4, over: r0, mount: /srv/data }
        www: { type: gluster, over: brick, replica: 2, mount: /srv/www }
        """)
            .context()
            .cluster();

    assertThat(new AcceptedLoss(List.of("www")).in(cluster))
        .containsExactly(new LayerName("www-volume"));
    assertThat(new AcceptedLoss(List.of("data")).in(cluster)).containsExactly(new LayerName("r0"));
    assertThatThrownBy(() -> new AcceptedLoss(List.of("brick")).in(cluster))
        .hasMessageContaining("brick is not a GlusterFS volume");
  }
}

package io.cairn.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.name.LayerName;
import org.junit.jupiter.api.Test;

/** What is in use on one node at a time, what on several, and what each node has for itself. */
class MobilityTest {
  private static final Cluster CLUSTER =
      parsed(
          """
          cluster: shop
          failover: automatic
          nodes:
            n1: { ssh: 10.1.0.5, address: 10.1.0.5, fence: { redfish: "https://10.1.9.5/redfish/v1/Systems/1", user: cairn } }
            n2: { ssh: 10.1.0.6, address: 10.1.0.6, fence: { redfish: "https://10.1.9.6/redfish/v1/Systems/1", user: cairn } }
          networks:
            lan: { subnet: 10.1.0.0/24, interface: eth0 }
          layers:
            scratch: { type: ext4, over: /dev/disk/by-id/virtio-scratch, mount: /srv/scratch }
            r0:      { type: drbd, over: /dev/disk/by-id/virtio-data }
            data:    { type: ext4, over: r0, mount: /srv/data }
            r1:      { type: drbd, over: /dev/disk/by-id/virtio-www, primaries: 2 }
            www:     { type: gfs2, over: r1, mount: /srv/www }
            nginx:   { type: service, over: www, unit: nginx.service }
          """);

  @Test
  void whatLiesOverAResourceGoesWithIt() {
    assertThat(of("data")).isEqualTo(new Mobility.MovesWith(resource("r0")));
    assertThat(CLUSTER.movingWith(resource("r0")))
        .extracting(layer -> layer.name().text())
        .containsExactly("r0", "data");
  }

  @Test
  void bothNodesUseWhatLiesOverAResourceOfBoth() {
    assertThat(of("nginx")).isEqualTo(of("r1"));
    assertThat(of("r1")).isInstanceOf(Mobility.Shared.class);
    assertThat(CLUSTER.isShared(CLUSTER.layer(new LayerName("nginx")))).isTrue();
  }

  @Test
  void whatLiesOverADiskStaysOnItsNode() {
    assertThat(of("scratch")).isEqualTo(new Mobility.Fixed());
  }

  private static Mobility of(String layer) {
    return CLUSTER.mobility(CLUSTER.layer(new LayerName(layer)));
  }

  private static Drbd resource(String name) {
    return (Drbd) CLUSTER.layer(new LayerName(name));
  }

  private static Cluster parsed(String text) {
    return ((ParseResult.Parsed) ClusterFile.parse("shop.yaml", text)).file().cluster();
  }
}

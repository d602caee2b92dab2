package io.cairn.engine.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Engine;
import io.cairn.contract.Stack;
import io.cairn.drill.ServiceClient;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each node uses the address of its own site. */
final class SiteAddressTest {
  private final Stack stack =
      Stack.file(
          """
          cluster: dr
          nodes:
            a1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
            a2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
            dr: { ssh: root@10.2.0.5, address: 10.0.254.3 }
          networks:
            replication: { subnet: 10.0.254.0/24, interface: eth1 }
            lan:   { subnet: 10.1.0.0/24, interface: eth0, nodes: [a1, a2] }
            drlan: { subnet: 10.2.0.0/25, interface: eno1, nodes: [dr] }
          layers:
            r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [a1, a2, dr], address: 10.0.254.30 }
            data: { type: ext4, over: r0, mount: /srv/data }
            ip:
              type: vip
              over: data
              network: { a1: lan, a2: lan, dr: drlan }
              address: { a1: 10.1.0.30/24, a2: 10.1.0.30, dr: 10.2.0.30 }
            db:   { type: service, over: [data, ip], unit: db.service, ready: 7000 }
          """);
  private final Cluster cluster = stack.context().cluster();
  private final Vip ip = (Vip) stack.layer("ip");
  private final NodeName dr = new NodeName("dr");

  @Test
  void theUnitHoldsTheAddressOfItsSite() {
    assertThat(AddressUnit.onInterface(ip, new NodeName("a2"), cluster))
        .isEqualTo("10.1.0.30/24 dev eth0");
    assertThat(AddressUnit.file(ip, dr, cluster).text())
        .contains("10.2.0.30/25 dev eno1")
        .doesNotContain("10.1.0.30");
  }

  @Test
  void noProbeAsksForTheOtherSitesAddress() {
    for (Engine engine : List.<Engine>of(new AddressEngine(), new ServiceEngine())) {
      assertThat(engine.probes(cluster, dr).toString())
          .contains("10.2.0.30")
          .doesNotContain("10.1.0.30");
    }
  }

  @Test
  void aDrillAsksAtTheActiveSite() {
    assertThat(ServiceClient.over(stack.layer("data"), dr, cluster))
        .extracting(client -> client.address().toString())
        .containsExactly("10.2.0.30");
  }
}

package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.graph.Cluster;
import io.cairn.graph.MacAddress;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NicsTest {
  private final Stack stack =
      Stack.file(
              """
              cluster: test
              nodes:
                n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
                n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
              networks:
                replication: { subnet: 10.0.254.0/30, interface: eth1 }
                lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0, gateway: 10.1.0.1 }
                backup: { subnet: 10.2.0.0/25, interface: eth2, bridge: br1 }
                dmz: { subnet: 10.3.0.0/24, interface: eth3, bridge: br2 }
              layers:
                r0: { type: drbd, over: /dev/disk/by-id/virtio-store1 }
                web: { type: kvm, over: r0, image: debian/13, network: lan, address: 10.1.0.40,
                       nics: [{ network: backup, address: 10.2.0.40 }, { network: dmz }] }
              failover: manual
              """)
          .withDrbd(Map.of("r0", "n1"));
  private final Cluster cluster = stack.context().cluster();
  private final VirtualMachine web = (VirtualMachine) stack.layer("web");
  private final List<String> macs =
      web.nics().stream().map(nic -> nic.mac(web.name(), cluster)).toList();

  @Test
  void eachNicIsOnItsBridgeAndTheFirstKeepsItsMacAddress() {
    VmDisk disk = VmDisk.of(web, new NodeName("n1"), stack.context());

    assertThat(macs).doesNotHaveDuplicates().startsWith(MacAddress.of(web.name(), cluster));
    assertThat(
            new DomainXml(
                    web,
                    cluster,
                    disk,
                    List.of(),
                    volume -> new DevicePath("/dev/vg/" + volume),
                    true)
                .text())
        .containsSubsequence(macs.get(0), "br0", macs.get(1), "br1", macs.get(2), "br2");
  }

  @Test
  void onlyTheFirstNicHasADefaultRoute() {
    assertThat(new CloudInitSeed(web, cluster).files().getLast().text())
        .endsWith(
            """
            ethernets:
              dmz:
                match: { macaddress: "%3$s" }
                dhcp4: true
                dhcp4-overrides: { use-routes: false }
              backup:
                match: { macaddress: "%2$s" }
                addresses: ["10.2.0.40/25"]
              lan:
                match: { macaddress: "%1$s" }
                addresses: ["10.1.0.40/24"]
                routes: [{ to: "0.0.0.0/0", via: "10.1.0.1" }]
            """
                .formatted(macs.get(0), macs.get(1), macs.get(2)));
  }
}

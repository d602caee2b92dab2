package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Health;
import io.cairn.contract.Stack;
import io.cairn.engine.network.MtuTest.Tool;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Bonds and VLANs that the administrator created, named in {@code interface}. */
class ExistingBondTest {
  private static final String IFENSLAVE =
      """
      source /etc/network/interfaces.d/*
      auto bond0
      iface bond0 inet static
          address 10.1.0.5/24
          bond-slaves eth0 eth1
          bond-mode active-backup
          bond-miimon 100
      """;

  /** As cloud-init and MAAS write it. */
  private static final String CLOUD_INIT =
      """
      network:
        ethernets:
          eth0:
            match: { macaddress: "02:00:00:00:00:02" }
          eth1:
            match: { macaddress: "02:00:00:00:00:03" }
        bonds:
          bond0:
            interfaces: [eth0, eth1]
            addresses: [10.1.0.5/24]
      """;

  private static final String VLAN = "bond0.20 @bond0 mac=2";

  private static OneServer server(Tool tool, String file, String... more) {
    Stream<String> links =
        Stream.of("eth0 :bond0", "eth1 mac=2 :bond0", "eth2", "bond0 bond mac=2 10.1.0.5/24");
    return OneServer.installed(tool, "interface: bond0, bridge: br0", "interface: eth2")
        .with(Map.of(tool.path, file))
        .running(Stream.concat(links, Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void theOptionsOfIfenslaveStayOnTheBond() {
    Golden.check("network/existing-bond-ifupdown.txt", server(Tool.IFUPDOWN, IFENSLAVE).shown());
  }

  @Test
  void netplanDoesNotTakeABondOrVlanForTheNicWithTheSameMacAddress() {
    String vlan = "  vlans:\n    bond0.20: { id: 20, link: bond0 }\n";
    OneServer bare =
        server(Tool.NETPLAN, CLOUD_INIT + vlan, VLAN)
            .declared("interface: bond0", "interface: bond0.20");

    Golden.check(
        "network/existing-bond-netplan.txt",
        server(Tool.NETPLAN, CLOUD_INIT).shown() + bare.shown());
    assertThat(Stack.text(bare.plan())).contains("this restarts the members of bond0");
  }

  @Test
  void aVlanOfIfupdownIsBridgedWithoutTouchingItsParent() {
    String vlan = "auto bond0.20\niface bond0.20 inet static\n  address 10.0.254.1/30\n";
    OneServer server =
        server(Tool.IFUPDOWN, IFENSLAVE + vlan, VLAN + " 10.0.254.1/30")
            .declared("interface: bond0", "interface: bond0.20, bridge: br1");

    Golden.check("network/existing-vlan-ifupdown.txt", server.shown());
  }

  @Test
  void refusesABondThatIfupWouldNotRestore() {
    String members =
        IFENSLAVE.replace("eth0 eth1", "none") + "iface eth0 inet manual\n  bond-master bond0\n";
    String hook = IFENSLAVE + "    pre-up ip link add $IFACE type bond\n";

    assertThat(server(Tool.IFUPDOWN, members).findings())
        .singleElement()
        .asString()
        .contains("NET-04", "eth0 must be in 'bond-slaves' of bond0");
    assertThat(server(Tool.IFUPDOWN, hook).findings())
        .singleElement()
        .asString()
        .contains("NET-08", "may be part of creating bond0");
    assertThat(server(Tool.IFUPDOWN, IFENSLAVE, VLAN).findings())
        .singleElement()
        .asString()
        .contains("NET-08", "another interface is stacked on bond0");
  }

  @Test
  void aDeclaredBondThatExistsIsLeftAloneAndWatched() {
    OneServer server =
        server(Tool.IFUPDOWN, IFENSLAVE + "iface bond0.20 inet static\n  address 10.0.254.1/30\n")
            .running(
                "eth0 no-link :bond0",
                "eth1 :bond0",
                "bond0 bond 10.1.0.5/24",
                VLAN + " 10.0.254.1/30");

    assertThat(
            server
                .declared(
                    "interface: bond0, bond: { members: [eth0, eth1] }",
                    "interface: bond0, vlan: 20")
                .plan())
        .isEmpty();
    assertThat(server.declared("interface: bond0", "interface: bond0.20").health())
        .containsExactly(Health.DEGRADED, Health.DEGRADED);
  }
}

package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Health;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Effect;
import io.cairn.engine.network.MtuTest.Tool;
import io.cairn.engine.network.ifupdown.Ifupdown;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Bonds and VLANs that the cluster file declares. */
class BondAndVlanTest {
  private static final String LAN = "interface: eth0";
  private static final String JUMBO = ", mtu: 9000";
  private static final String BOND = "interface: bond0, bond: { members: [eth1, eth2] }";
  private static final String ADDRESSED = "bond0 bond mac=3 10.0.254.1/30";

  private static OneServer bonded(Tool tool, String... links) {
    return OneServer.installed(tool, LAN, BOND)
        .applied()
        .running(
            Stream.concat(Stream.of("eth0 10.1.0.5/24"), Stream.of(links)).toArray(String[]::new));
  }

  @ParameterizedTest
  @EnumSource
  void movesTheSshAddressToABridgeOnABondThatAlsoHasAVlan(Tool tool) {
    OneServer server =
        OneServer.installed(
            tool,
            "interface: bond0, bond: { members: [eth1, eth0] }, bridge: br0, mtu: 9000",
            "interface: bond0, vlan: 20, mtu: 8000");

    Golden.check("network/bond-" + tool.word() + ".txt", server.shown());
    assertThat(server.plan().getFirst().effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(
            server
                .applied()
                .running(
                    "eth0 :bond0",
                    "eth1 mac=2 :bond0",
                    "bond0 bond mac=2 mtu=9000 :br0",
                    "br0 bridge mac=2 mtu=9000 10.1.0.5/24",
                    "bond0.20 @bond0 mac=2 mtu=8000 10.0.254.1/30")
                .plan())
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void createsAVlanOnAnLacpBondWithoutAnAddress(Tool tool) {
    OneServer server =
        OneServer.installed(
            tool,
            LAN,
            "interface: bond0, bond: { members: [eth1, eth2], mode: 802.3ad }, vlan: 20, mtu: 9000");

    Golden.check("network/lacp-" + tool.word() + ".txt", server.shown());
    assertThat(server.plan().getFirst().effect()).isEqualTo(Effect.SAFE);
  }

  @ParameterizedTest
  @EnumSource
  void addsAVlanToTheSshNicWithoutChangingItsFile(Tool tool) {
    OneServer server = OneServer.installed(tool, LAN, LAN + ", vlan: 20");

    Golden.check("network/vlan-" + tool.word() + ".txt", server.shown());
    assertThat(
            server
                .applied()
                .running("eth0 10.1.0.5/24", "eth0.20 @eth0 mac=2 10.0.254.1/30")
                .plan())
        .isEmpty();
    assertThat(server.declared(LAN + JUMBO, LAN + ", vlan: 20" + JUMBO).findings())
        .last()
        .asString()
        .contains("NET-13", "eth0 has MTU 1500, and is configured in " + tool.path);
  }

  @ParameterizedTest
  @EnumSource
  void turnsItsOwnNicIntoABond(Tool tool) {
    OneServer plain = OneServer.installed(tool, LAN, "interface: eth1").applied();
    OneServer server =
        plain.running("eth0 10.1.0.5/24", "eth1 10.0.254.1/30", "eth2").declared(LAN, BOND);

    assertThat(server.plan().getFirst().effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(
            server
                .applied()
                .running("eth0 10.1.0.5/24", "eth1 :bond0", "eth2 mac=3 :bond0", ADDRESSED)
                .plan())
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aLostMemberIsAWarningAndNoChange(Tool tool) {
    OneServer unplugged = bonded(tool, "eth1 :bond0", "eth2 no-link :bond0", ADDRESSED);
    OneServer removed = bonded(tool, "eth1 :bond0", ADDRESSED);

    assertThat(unplugged.findings())
        .singleElement()
        .asString()
        .matches("WARNING NET-12 .*bond0: eth2 has no link");
    assertThat(removed.findings()).singleElement().asString().endsWith("eth2 does not exist");
    assertThat(unplugged.health()).containsExactly(Health.OK, Health.DEGRADED);
    assertThat(bonded(tool, "eth1 no-link :bond0", ADDRESSED).health()).endsWith(Health.FAILED);
    assertThat(unplugged.plan()).isEmpty();
    assertThat(removed.plan()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void addsAMemberWithoutReconfiguringTheBond(Tool tool) {
    assertThat(bonded(tool, "eth1 :bond0", "eth2", ADDRESSED).shown())
        .isEqualTo(
            """
            == the rollback, then the change
            ip link set dev eth2 nomaster
            %1$s%1$sip link set dev eth2 down; ip link set dev eth2 master bond0
            %1$s"""
                .formatted(tool == Tool.NETPLAN ? "netplan generate\n" : ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          members: [eth1, eth2], mode: 802.3ad | NET-14 | bond0 has the mode active-backup
          members: [eth1]                      | NET-14 | eth2 is also a member of bond0
          """)
  void refusesToTakeARunningBondApart(String bond, String code, String seen) {
    OneServer server = bonded(Tool.IFUPDOWN, "eth1 :bond0", "eth2 :bond0", ADDRESSED);

    assertThat(server.declared(LAN, "interface: bond0, bond: { " + bond + " }").findings())
        .singleElement()
        .asString()
        .contains(code, seen);
  }

  @ParameterizedTest
  @EnumSource
  void neverMovesAnUntaggedAddressIntoAVlanOrDropsIt(Tool tool) {
    OneServer server = OneServer.installed(tool, LAN, BOND);

    assertThat(server.declared(LAN + ", vlan: 10", "interface: eth1").findings())
        .anyMatch(finding -> finding.startsWith("ERROR NET-02"));
    assertThat(server.running("eth0 10.1.0.5/24", "eth1 10.9.0.1/24", "eth2").findings())
        .anyMatch(finding -> finding.startsWith("ERROR NET-05"));
    assertThat(
            server
                .running("eth0 10.1.0.5/24", "eth1 10.9.0.1/24", "eth2")
                .declared(LAN, BOND + ", vlan: 20")
                .findings())
        .singleElement()
        .asString()
        .contains("NET-13", "eth1 has the address 10.9.0.1/24");
  }

  @ParameterizedTest
  @CsvSource({
    "no-carrier, '',          eth1 has no link,                 FAILED",
    "'',         mtu=9000,    eth1 has only MTU 1500,           FAILED",
    "'',         unmonitored, no link monitor (miimon) is set,  DEGRADED",
    "lacp=77,    lacp=0,      eth1 has no LACP partner,         DEGRADED"
  })
  void aBondIsNotHealthyJustBecauseItsMembersAreUp(
      String member, String bond, String fault, Health health) {
    OneServer server =
        bonded(Tool.IFUPDOWN, "eth1 :bond0 " + member, ADDRESSED + " " + bond)
            .declared(LAN, "interface: bond0");

    assertThat(server.findings()).singleElement().asString().contains("NET-12").endsWith(fault);
    assertThat(server.health()).endsWith(health);
  }

  @Test
  void aNegotiatedLacpBondIsHealthy() {
    OneServer server =
        bonded(Tool.IFUPDOWN, "eth1 :bond0 lacp=61", "eth2 :bond0 lacp=61", ADDRESSED + " lacp=0")
            .declared(LAN, "interface: bond0");

    assertThat(server.health()).containsOnly(Health.OK);
  }

  @Test
  void onlyANewActiveBackupBondHasItsMembersTested() {
    OneServer server = OneServer.installed(Tool.IFUPDOWN, LAN, BOND);

    Golden.check(
        "network/backup-members.sh",
        server.plan().getLast().commands().getFirst().toShell() + "\n");
    assertThat(server.declared(LAN, BOND.replace("]", "], mode: 802.3ad")).plan())
        .extracting(step -> Stack.text(List.of(step)))
        .noneMatch(text -> text.contains("active_slave"));
    assertThat(Stack.text(bonded(Tool.IFUPDOWN, "eth1 :bond0", "eth2", ADDRESSED).plan()))
        .doesNotContain("active_slave");
  }

  @Test
  void theDhcpClientOfABondOutlivesTheChange() {
    OneServer server =
        OneServer.installed(Tool.IFUPDOWN, BOND.replace("eth2", "eth0"), "interface: eth2")
            .with(Map.of(Ifupdown.MAIN, "auto eth0\niface eth0 inet dhcp\n"));

    assertThat(Stack.text(server.plan()).lines().map(String::strip))
        .containsSubsequence(
            "systemctl stop -- cairn-ifup-bond0.scope 2> /dev/null || true",
            "ifdown --force bond0",
            "systemd-run --quiet --collect --scope --unit=cairn-ifup-bond0.scope ifup --force bond0",
            "ifup --force eth2");
  }

  @Test
  void theMtuOfABondOverridesThatOfAMemberInNetplan() {
    OneServer server =
        OneServer.installed(Tool.NETPLAN, LAN, BOND + JUMBO)
            .with(
                Map.of(
                    "/etc/netplan/20-spare.yaml",
                    "network:\n  ethernets:\n    eth2:\n      mtu: 1500\n"));

    assertThat(server.shown()).contains("eth2:\n      optional: true\n      mtu: 9000\n");
  }

  @Test
  void aNewBondNeedsAllItsMembers() {
    assertThat(OneServer.installed(Tool.IFUPDOWN, LAN, BOND.replace("eth2", "eth3")).findings())
        .singleElement()
        .asString()
        .contains("ERROR NET-01", "only eth0, eth1, eth2");
  }
}

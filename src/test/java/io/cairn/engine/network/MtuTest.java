package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.Stack.NodeFactsBuilder;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.engine.network.ifupdown.Ifupdown;
import io.cairn.engine.network.networkd.Networkd;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A blank replication NIC, and a LAN NIC with an MTU of its own that becomes a bridge port. */
class MtuTest {
  enum Tool {
    IFUPDOWN(
        Ifupdown.MAIN,
        """
        source /etc/network/interfaces.d/*
        auto eth0
        iface eth0 inet static
            address 10.1.0.%d/24
            gateway 10.1.0.1
            mtu 1400
        """),
    NETPLAN(
        "/etc/netplan/10-lan.yaml",
        """
        network:
          ethernets:
            eth0:
              addresses: [10.1.0.%d/24]
              mtu: 1400
        """),
    NETWORKD(
        "/etc/systemd/network/10-lan.network",
        "[Match]\nName=eth0\n[Link]\nMTUBytes=1400\n[Network]\nAddress=10.1.0.%d/24\n");

    final String path;
    final String text;

    Tool(String path, String text) {
      this.path = path;
      this.text = text;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final String JUMBO = ", mtu: 9000";
  private static final String BRIDGE = ", bridge: br0";

  private static final String FLOATING_IP =
      """
        data: { type: ext4, over: r0, mount: /srv/data }
        ip: { type: address, over: data, network: lan, address: 10.1.0.30/24 }
      """;

  private static Stack declared(String replication, String lan) {
    return declared(replication, lan, "");
  }

  private static Stack declared(String replication, String lan, String layers) {
    return Stack.file(
            """
            cluster: test
            nodes:
              n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
              n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
            networks:
              replication: { subnet: 10.0.254.0/30, interface: eth1%s }
              lan: { subnet: 10.1.0.0/24, interface: eth0%s }
            layers:
              r0: { type: drbd, over: /dev/disk/by-id/virtio-store1 }
            """
                    .formatted(replication, lan)
                + layers)
        .with(NetworkdNodes.ENGINE);
  }

  static void files(NodeFactsBuilder node, Tool tool, Map<String, String> files) {
    NetworkdNodes.files(node, "with " + tool.word(), files);
    node.reply(
        NetworkProbes.MANAGERS, "networkd 2 configured\nnetworkd-file 2 " + tool.path + "\n");
    if (tool == Tool.IFUPDOWN) {
      node.reply(NetworkProbes.IFUPDOWN, NetworkdNodes.listing(files))
          .reply(NetworkProbes.MANAGERS, "");
    }
  }

  private static Stack installed(Tool tool, Stack stack) {
    for (int i = 1; i <= 2; i++) {
      NodeFactsBuilder node = stack.node("n" + i);
      NetworkdNodes.links(node, "eth0", "eth0 mtu=1400 10.1.0.%d/24".formatted(i + 4), "eth1");
      files(node, tool, Map.of(tool.path, tool.text.formatted(i + 4)));
    }
    return stack;
  }

  /** The nodes with the files of that plan, and with that running MTU on eth1. */
  private static Stack applied(Tool tool, List<Step> plan, int mtu, Stack stack) {
    for (int i = 1; i <= 2; i++) {
      NodeFactsBuilder node = stack.node("n" + i);
      NetworkdNodes.links(
          node,
          "br0",
          "eth0 mtu=9000 :br0",
          "eth1 mtu=%d 10.0.254.%d/30".formatted(mtu, i),
          "br0 bridge mtu=9000 10.1.0.%d/24".formatted(i + 4));
      Map<String, String> files = new HashMap<>(Map.of(tool.path, tool.text.formatted(i + 4)));
      files.putAll(NetworkdNodes.written(plan, "n" + i));
      files(node, tool, files);
    }
    return stack;
  }

  private static List<Step> plan(Stack stack) {
    assertThat(NetworkdNodes.findings(stack)).isEmpty();
    return NetworkdNodes.ENGINE.plan(stack.context());
  }

  @ParameterizedTest
  @EnumSource
  void setsItOnNicAndBridgeAndThenPlansNothing(Tool tool) {
    List<Step> plan = plan(installed(tool, declared(JUMBO, BRIDGE + JUMBO)));

    StringBuilder text = new StringBuilder();
    NetworkdNodes.written(plan, "n2").entrySet().stream()
        .filter(file -> file.getKey().contains("cairn-"))
        .forEach(file -> text.append("== " + file.getKey() + "\n" + file.getValue()));
    Golden.check("network/mtu-" + tool.word() + ".txt", text.toString());
    assertThat(plan(applied(tool, plan, 9000, declared(JUMBO, BRIDGE + JUMBO)))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void rollsBackToThePreviousMtuUnlessFullPacketsReachTheEarlierNode(Tool tool) {
    List<Step> plan = plan(installed(tool, declared(JUMBO, BRIDGE + JUMBO)));

    assertThat(peerTests(plan))
        .containsExactly(
            "n2: packets of 9000 bytes reach 10.0.254.1",
            "n2: packets of 9000 bytes reach 10.1.0.5");
    assertThat(Stack.text(plan))
        .contains("-s 8972", "ip link set dev eth1 mtu 1500", "ip link set dev eth0 mtu 1400");
  }

  @ParameterizedTest
  @EnumSource
  void rewritesItsOwnFileEvenIfTheMtuWasSetByHand(Tool tool) {
    List<Step> first = plan(installed(tool, declared("", BRIDGE)));

    for (int running : List.of(1500, 9000)) {
      List<Step> plan = plan(applied(tool, first, running, declared(JUMBO, BRIDGE)));

      assertThat(plan.getFirst().effect()).isEqualTo(Effect.DISRUPTIVE);
      assertThat(NetworkdNodes.written(plan, "n1").values())
          .singleElement()
          .asString()
          .contains("9000");
    }
  }

  @ParameterizedTest
  @EnumSource
  void refusesToChangeSettingsThatItDidNotGenerate(Tool tool) {
    List<Step> first = plan(installed(tool, declared("", BRIDGE)));

    assertThat(NetworkdNodes.findings(installed(tool, declared("", JUMBO))))
        .hasSize(2)
        .allMatch(finding -> finding.matches("ERROR NET-04 .* and MTU 1400, configured in .*"));
    assertThat(NetworkdNodes.findings(applied(tool, first, 1500, declared("", BRIDGE + JUMBO))))
        .hasSize(2)
        .allMatch(finding -> finding.matches("ERROR NET-04 .* does not set the declared MTU"));
  }

  private static List<String> peerTests(List<Step> plan) {
    return plan.stream()
        .flatMap(step -> step.guards().stream().map(guard -> step.node() + ": " + guard.what()))
        .filter(guard -> guard.contains("packets of"))
        .toList();
  }

  @Test
  void aReplacedFirstNodeIsTestedAgainstTheLaterOne() {
    List<Step> first = plan(installed(Tool.IFUPDOWN, declared(JUMBO, BRIDGE)));
    Stack stack = applied(Tool.IFUPDOWN, first, 9000, declared(JUMBO, BRIDGE));
    NetworkdNodes.links(stack.node("n1"), "eth0", "eth0 10.1.0.5/24", "eth1");
    files(stack.node("n1"), Tool.IFUPDOWN, Map.of(Ifupdown.MAIN, Tool.IFUPDOWN.text.formatted(5)));

    assertThat(peerTests(plan(stack)))
        .containsExactly("n1: packets of 9000 bytes reach 10.0.254.2");
  }

  @ParameterizedTest
  @EnumSource
  void anotherMtuIsSetWithoutReconfiguringTheNic(Tool tool) {
    List<Step> first = plan(installed(tool, declared("", BRIDGE)));

    assertThat(Stack.text(plan(applied(tool, first, 1500, declared(JUMBO, BRIDGE)))))
        .contains("ip link set dev eth1 mtu 9000")
        .doesNotContain("ifdown", "ifup --force", "networkctl", "address flush");
  }

  @ParameterizedTest
  @CsvSource({"'', SAFE", "MTUBytes=1500, DISRUPTIVE"})
  void networkdMayRereadAFileWhoseMtuWasChangedInPlace(String setting, Effect effect) {
    String own = Networkd.OWN + "lan-eth0.network";
    Stack stack = installed(Tool.NETWORKD, declared("", "", FLOATING_IP));
    NodeFactsBuilder node = stack.node("n1");
    NetworkdNodes.links(node, "eth0", "eth0 10.1.0.5/24 10.1.0.30/24", "eth1");
    files(node, Tool.NETWORKD, Map.of(own, "[Match]\nName=eth0\n[Link]\n" + setting + "\n"));
    node.reply(NetworkProbes.MANAGERS, "networkd 2 configured\nnetworkd-file 2 " + own + "\n");

    assertThat(plan(stack).getFirst().effect()).isEqualTo(effect);
  }

  @ParameterizedTest
  @CsvSource({"IFUPDOWN, SAFE", "NETWORKD, SAFE", "NETPLAN, DISRUPTIVE"})
  void onlyNetplanRemovesTheFloatingIpOfAnotherNic(Tool tool, Effect effect) {
    Stack stack = installed(tool, declared("", "", FLOATING_IP));
    NetworkdNodes.links(stack.node("n1"), "eth0", "eth0 10.1.0.5/24 10.1.0.30/24", "eth1");
    files(stack.node("n1"), tool, Map.of(tool.path, tool.text.formatted(5)));

    assertThat(plan(stack).getFirst().effect()).isEqualTo(effect);
  }
}

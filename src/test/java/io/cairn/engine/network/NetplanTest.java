package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.Stack.NodeFactsBuilder;
import io.cairn.contract.step.Step;
import io.cairn.engine.network.netplan.Netplan;
import io.cairn.engine.network.netplan.NetplanFile;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Nodes whose network is netplan's, as Ubuntu's installer and cloud-init leave it. */
class NetplanTest {
  private static final String INSTALLED = "/etc/netplan/50-cloud-init.yaml";
  private static final String STATIC =
      """
      # This file is generated from information provided by the datasource.
      network:
        version: 2
        ethernets:
          eth0:
            match:
              macaddress: "02:00:00:00:00:02"
            set-name: eth0
            addresses:
            - 10.1.0.%d/24
            nameservers:
              addresses: [10.1.0.53]
              search: []
            routes:
            - to: default
              via: 10.1.0.1
      """;

  private static Stack installed() {
    Stack stack =
        Stack.of("r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2] }\n")
            .with(NetworkdNodes.ENGINE);
    for (int i = 1; i <= 2; i++) {
      NodeFactsBuilder node = stack.node("n" + i);
      NetworkdNodes.links(node, "eth0", "eth0 10.1.0.%d/24".formatted(i + 4), "eth1");
      NetworkdNodes.files(node, "with netplan", Map.of(INSTALLED, STATIC.formatted(i + 4)));
    }
    return stack;
  }

  /** What is said of n1 where that is its file. */
  private static List<String> findingsOf(String text) {
    Stack stack = installed();
    NetworkdNodes.files(stack.node("n1"), "with netplan", Map.of(INSTALLED, text));
    return NetworkdNodes.findings(stack);
  }

  @Test
  void theAddressMovesToTheBridgeAndTheFileThatHadItKeepsItAsComments() {
    Stack stack = installed();
    assertThat(NetworkdNodes.findings(stack)).isEmpty();
    Golden.check(
        "network/netplan-plan.txt", Stack.text(NetworkdNodes.ENGINE.plan(stack.context())));
  }

  @Test
  void plansNothingOnceItIsSo() {
    Stack stack = installed();
    List<Step> plan = NetworkdNodes.ENGINE.plan(stack.context());
    for (int i = 1; i <= 2; i++) {
      NodeFactsBuilder node = stack.node("n" + i);
      NetworkdNodes.links(
          node,
          "br0",
          "eth0 :br0",
          "eth1 10.0.254.%d/30".formatted(i),
          "br0 bridge 10.1.0.%d/24".formatted(i + 4));
      NetworkdNodes.files(node, "with netplan", NetworkdNodes.written(plan, "n" + i));
    }
    assertThat(NetworkdNodes.ENGINE.plan(stack.context())).isEmpty();
    assertThat(NetworkdNodes.findings(stack)).isEmpty();
    NetworkdNodes.links(stack.node("n1"), "br0", "eth0 :br0", "eth1", "br0 bridge 10.1.0.5/24");
    assertThat(Stack.ids(NetworkdNodes.ENGINE.plan(stack.context())))
        .containsExactly("network/change@n1", "network/confirm@n1");
    assertThat(Stack.text(NetworkdNodes.ENGINE.plan(stack.context())))
        .as("the files are right: only the interface is configured anew")
        .contains("networkctl reconfigure eth1")
        .doesNotContain("addresses:");
  }

  @Test
  void refusesWhatItCannotMove() {
    assertThat(findingsOf("network: { ethernets: { eth0: { addresses: [10.1.0.5/24] } } }\n"))
        .containsExactly(
            "ERROR NET-08 n1:/etc/netplan/50-cloud-init.yaml: the definition of 'eth0' shares its"
                + " lines or its file with other settings");
    assertThat(
            findingsOf("network:\n  ethernets:\n    all: { match: { name: 'e*' }, dhcp4: yes }\n"))
        .containsExactly(
            "ERROR NET-04 n1: network replication: eth1 without an address, configured in"
                + " /etc/netplan/50-cloud-init.yaml",
            "ERROR NET-08 n1:/etc/netplan/50-cloud-init.yaml: 'all' matches several interfaces");
    assertThat(findingsOf("network:\n  ethernets: [\n"))
        .containsExactly(
            "ERROR NET-08 n1:/etc/netplan/50-cloud-init.yaml: a file that Cairn cannot read as YAML",
            "ERROR NET-08 n1:/etc/netplan/50-cloud-init.yaml: a file that Cairn cannot read as YAML");
    assertThat(findingsOf(STATIC.formatted(5) + "      openvswitch: {}\n"))
        .containsExactly(
            "ERROR NET-08 n1:/etc/netplan/50-cloud-init.yaml: 'openvswitch' may have a different"
                + " meaning on a bridge");
    assertThat(
            findingsOf(
                STATIC.formatted(5)
                    + "  wifis:\n    w0:\n      password: "
                    + NetplanFile.HIDDEN
                    + "\n"))
        .as("the file would be written without the secret that is in it")
        .containsExactly(
            "ERROR NET-08 n1:/etc/netplan/50-cloud-init.yaml: the definition of 'eth0' shares its"
                + " lines or its file with other settings");
  }

  @Test
  void whatSeveralFilesSayOfACardMovesTogether() {
    Stack stack = installed();
    NetworkdNodes.files(
        stack.node("n1"),
        "with netplan",
        Map.of(
            INSTALLED,
            STATIC.formatted(5),
            "/etc/netplan/60-mine.yaml",
            """
            network:
              ethernets:
                eth0: { mtu: 9000, addresses: ["192.0.2.9/24"] } # jumbo
                eth7:
                  dhcp4: true
            """));
    Map<String, String> files =
        NetworkdNodes.written(NetworkdNodes.ENGINE.plan(stack.context()), "n1");
    assertThat(files.get("/etc/netplan/60-mine.yaml"))
        .isEqualTo(
            """
            network:
              ethernets:
            #cairn#     eth0: { mtu: 9000, addresses: ["192.0.2.9/24"] } # jumbo
                eth7:
                  dhcp4: true
            """);
    assertThat(files.get(Netplan.OWN + "lan.yaml"))
        .contains("      mtu: 9000\n      optional: true\n  bridges:\n")
        .contains("        - 10.1.0.5/24\n        - \"192.0.2.9/24\"\n");
  }

  @Test
  void aBondBecomesAPortAndKeepsWhatItConsistsOf() {
    Stack stack = installed();
    NodeFactsBuilder node = stack.node("n1");
    NetworkdNodes.links(node, "eth0", "eth0 bond 10.1.0.5/24", "eth1", "ens1 :eth0", "ens2 :eth0");
    NetworkdNodes.files(
        node,
        "with netplan",
        Map.of(
            INSTALLED,
            """
            network:
              ethernets:
                ens1: {}
                ens2: {}
              bonds:
                eth0:
                  interfaces: [ens1, ens2]
                  parameters:
                    mode: 802.3ad
                  dhcp4: true
            """));
    assertThat(
            NetworkdNodes.written(NetworkdNodes.ENGINE.plan(stack.context()), "n1")
                .get(Netplan.OWN + "lan.yaml"))
        .endsWith(
            """
              bonds:
                eth0:
                  interfaces:
                    - ens1
                    - ens2
                  parameters:
                    mode: 802.3ad
                  optional: true
              bridges:
                br0:
                  optional: true
                  macaddress: "02:00:00:00:00:02"
                  interfaces:
                    - eth0
                  parameters:
                    stp: false
                    forward-delay: 0
                  dhcp4: true
            """);
  }
}

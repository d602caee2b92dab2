package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.Stack.NodeFactsBuilder;
import io.cairn.contract.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Nodes whose network is systemd-networkd's, without netplan. */
class NetworkdTest {
  private static final String BY_HAND = "/etc/systemd/network/10-lan.network";
  private static final String STATIC =
      """
      [Match]
      Name=eth0

      [Link]
      MTUBytes=1400

      [Network]
      # the office's
      DNS=10.1.0.53
      Address = 10.1.0.%d/24

      [Route]
      Gateway=10.1.0.1
      """;

  private static void managed(NodeFactsBuilder node, String path) {
    node.reply(
        NetworkProbes.MANAGERS,
        "networkd 1 unmanaged\nnetworkd 2 configured\nnetworkd-file 2 "
            + path
            + "\nnetworkd 3 unmanaged\n");
  }

  private static Stack installed() {
    Stack stack =
        Stack.of("r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2] }\n")
            .with(NetworkdNodes.ENGINE);
    for (int i = 1; i <= 2; i++) {
      NodeFactsBuilder node = stack.node("n" + i);
      NetworkdNodes.links(node, "eth0", "eth0 10.1.0.%d/24".formatted(i + 4), "eth1");
      managed(node, BY_HAND);
      NetworkdNodes.files(node, "with networkd", Map.of(BY_HAND, STATIC.formatted(i + 4)));
    }
    return stack;
  }

  @Test
  void theAddressMovesToTheBridgeAndTheFileThatHadItStays() {
    Stack stack = installed();
    assertThat(NetworkdNodes.findings(stack)).isEmpty();
    StringBuilder text = new StringBuilder();
    NetworkdNodes.written(NetworkdNodes.ENGINE.plan(stack.context()), "n1")
        .forEach((path, file) -> text.append("== ").append(path).append('\n').append(file));
    Golden.check("network/networkd-files.txt", text.toString());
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
      Map<String, String> files = new HashMap<>(NetworkdNodes.written(plan, "n" + i));
      files.put(BY_HAND, STATIC.formatted(i + 4));
      NetworkdNodes.files(node, "with networkd", files);
    }
    assertThat(NetworkdNodes.ENGINE.plan(stack.context())).isEmpty();
    assertThat(NetworkdNodes.findings(stack)).isEmpty();
    NetworkdNodes.links(stack.node("n2"), "br0", "eth0 :br0", "eth1 10.0.254.2/30", "br0 bridge");
    assertThat(Stack.text(NetworkdNodes.ENGINE.plan(stack.context())))
        .contains("network/change@n2")
        .contains("networkctl reconfigure eth0 br0");
  }

  @Test
  void refusesWhatItCannotMove() {
    assertThat(findingsOf(BY_HAND, STATIC.formatted(5).replace("DNS=10.1.0.53", "VLAN=lan7")))
        .containsExactly(
            "ERROR NET-08 n1:"
                + BY_HAND
                + ": 'VLAN=lan7' may have a different meaning on a bridge");
    assertThat(findingsOf("/etc/systemd/network/00-lan.network", STATIC.formatted(5)))
        .containsExactly(
            "ERROR NET-08 n1:/etc/systemd/network/00-lan.network: the file's name sorts before"
                + " Cairn's 05-cairn-*, and the first matching file applies");
  }

  private static List<String> findingsOf(String path, String text) {
    Stack stack = installed();
    managed(stack.node("n1"), path);
    NetworkdNodes.files(stack.node("n1"), "with networkd", Map.of(path, text));
    return NetworkdNodes.findings(stack);
  }
}

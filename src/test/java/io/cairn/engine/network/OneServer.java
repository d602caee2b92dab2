package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.Stack;
import io.cairn.contract.Stack.NodeFactsBuilder;
import io.cairn.contract.step.Step;
import io.cairn.engine.network.MtuTest.Tool;
import io.cairn.engine.network.networkd.Networkd;
import io.cairn.engine.network.networkd.NetworkdWait;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A node with the SSH address 10.1.0.5 and the replication address 10.0.254.1. */
record OneServer(Tool tool, String networks, Map<String, String> files, List<String> links) {
  /** As installed: eth0 has the SSH address, and eth1 and eth2 are blank. */
  static OneServer installed(Tool tool, String lan, String replication) {
    String text = tool.text.formatted(5).replace("1400", "1500");
    return new OneServer(
            tool, "", Map.of(tool.path, text), List.of("eth0 10.1.0.5/24", "eth1", "eth2"))
        .declared(lan, replication);
  }

  OneServer declared(String lan, String replication) {
    String text =
        "{ lan: { subnet: 10.1.0.0/24, %s }, replication: { subnet: 10.0.254.0/30, %s } }"
            .formatted(lan, replication);
    return new OneServer(tool, text, files, links);
  }

  /** With these interfaces, as {@link LinkJson} reads them. */
  OneServer running(String... others) {
    return new OneServer(tool, networks, files, List.of(others));
  }

  OneServer with(Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(files);
    all.putAll(more);
    return new OneServer(tool, networks, all, links);
  }

  /** With the files that its plan writes. */
  OneServer applied() {
    return with(written());
  }

  Map<String, String> written() {
    return NetworkdNodes.written(plan(), "n1");
  }

  List<Step> plan() {
    assertThat(findings()).noneMatch(finding -> finding.startsWith("ERROR"));
    return NetworkdNodes.ENGINE.plan(stack().context());
  }

  List<String> findings() {
    return NetworkdNodes.findings(stack());
  }

  List<Health> health() {
    return NetworkdNodes.ENGINE.nodeStates(stack().context()).stream()
        .map(NodeState::health)
        .toList();
  }

  /**
   * The files of Cairn, and the commands that change interfaces, with those of the rollback first.
   */
  String shown() {
    StringBuilder text = new StringBuilder();
    written().entrySet().stream()
        .filter(file -> !NetworkdWait.PATHS.contains(file.getKey()))
        .forEach(file -> text.append("== " + file.getKey() + "\n" + file.getValue()));
    text.append("== the rollback, then the change\n");
    Stack.text(plan())
        .lines()
        .map(String::strip)
        .filter(line -> line.matches("(ifup|ifdown|ip link|ip address|networkctl|netplan) .*"))
        .forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }

  private Stack stack() {
    Stack stack =
        Stack.file(
                """
                cluster: test
                nodes: { n1: { ssh: root@10.1.0.5, address: 10.0.254.1 } }
                networks: %s
                layers: { data: { type: ext4, over: /dev/disk/by-id/virtio-a, mount: /srv/data } }
                """
                    .formatted(networks))
            .with(NetworkdNodes.ENGINE);
    NodeFactsBuilder node = stack.node("n1");
    NetworkdNodes.links(node, "eth0", links.toArray(String[]::new));
    MtuTest.files(node, tool, files);
    String own = Networkd.OWN + "replication-eth1.network";
    if (files.containsKey(own)) {
      node.reply(
          NetworkProbes.MANAGERS,
          "networkd-file 2 " + tool.path + "\nnetworkd-file 3 " + own + "\n");
    }
    return stack;
  }
}

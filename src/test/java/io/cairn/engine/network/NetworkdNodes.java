package io.cairn.engine.network;

import io.cairn.contract.Stack;
import io.cairn.contract.Stack.NodeFactsBuilder;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.engine.network.change.NetworkRollback;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What nodes answer whose interfaces systemd-networkd brings up. */
final class NetworkdNodes {
  static final NetworkEngine ENGINE = new NetworkEngine();

  private NetworkdNodes() {}

  /** Its interfaces, as {@link LinkJson} reads them, of which one has the default route. */
  static void links(NodeFactsBuilder node, String router, String... links) {
    List<String> json = new ArrayList<>();
    json.add("{\"ifindex\":1,\"ifname\":\"lo\",\"flags\":[\"LOOPBACK\",\"UP\"]}");
    for (String link : links) {
      json.add(LinkJson.of(json.size() + 1, link));
    }
    node.reply(NetworkProbes.LINKS, "[" + String.join(",", json) + "]")
        .reply(
            NetworkProbes.ROUTES,
            "[{\"dst\":\"default\",\"gateway\":\"10.1.0.1\",\"dev\":\"%s\"}]".formatted(router))
        .reply(NetworkProbes.ROUTES6, "[]")
        .reply(
            NetworkProbes.MANAGERS,
            "networkd 1 unmanaged\nnetworkd 2 configured\nnetworkd 3 unmanaged\n")
        .reply(NetworkProbes.SPEEDS, "")
        .reply(NetworkProbes.PENDING, "nothing\n");
  }

  /** Its files, without ifupdown; {@code with} says which program reads them. */
  static void files(NodeFactsBuilder node, String with, Map<String, String> files) {
    node.reply(NetworkProbes.IFUPDOWN, "without ifup\n" + with + "\n" + listing(files));
  }

  /** Files as the probe lists them. */
  static String listing(Map<String, String> files) {
    StringBuilder reply = new StringBuilder();
    files.forEach(
        (path, text) -> {
          reply.append("d1".repeat(32)).append("  ").append(path).append('\n');
          reply.append("file ").append(path).append('\n');
          text.lines().forEach(line -> reply.append('|').append(line).append('\n'));
        });
    return reply.toString();
  }

  /** The files that the change of that node writes. */
  static Map<String, String> written(List<Step> plan, String node) {
    Map<String, String> files = new LinkedHashMap<>();
    for (Step step : plan) {
      for (Command command : step.commands()) {
        if (step.node().text().equals(node)
            && command instanceof Command.Put(var file)
            && file.path().equals(NetworkRollback.DIRECTORY + "/change")) {
          List<String> texts = HereDocuments.of(file.text());
          for (int i = 0; i < texts.size(); i += 2) {
            files.put(texts.get(i), texts.get(i + 1));
          }
        }
      }
    }
    return files;
  }

  /** What the engine finds, a line each. */
  static List<String> findings(Stack stack) {
    return ENGINE.check(stack.context()).stream()
        .map(f -> f.severity() + " " + f.code() + " " + f.place() + ": " + f.seen())
        .toList();
  }
}

package io.cairn.proposal;

import io.cairn.graph.net.Subnet;
import java.util.LinkedHashMap;
import java.util.Map;

/** The networks of a cluster file as they are written, each subnet once. */
final class NetworkLines {
  private record Network(Subnet subnet, String device) {}

  private final Map<String, Network> networks = new LinkedHashMap<>();

  /**
   * The name of the network with that subnet, which is added if it is new.
   *
   * @param wish the preferred name of a new network; numbered if it is taken
   */
  String named(String wish, Subnet subnet, String device) {
    for (var each : networks.entrySet()) {
      if (each.getValue().subnet().equals(subnet.whole())) {
        return each.getKey();
      }
    }
    String name = wish;
    for (int i = 2; networks.containsKey(name); i++) {
      name = wish + i;
    }
    networks.put(name, new Network(subnet.whole(), device));
    return name;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    networks.forEach(
        (name, network) ->
            text.append(
                "  %s: { subnet: %s, interface: %s }\n"
                    .formatted(
                        name,
                        YamlScalars.text(network.subnet().toString()),
                        YamlScalars.text(network.device()))));
    return text.toString();
  }
}

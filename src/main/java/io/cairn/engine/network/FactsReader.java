package io.cairn.engine.network;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Seen;
import io.cairn.engine.network.change.ForwardRules;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JsonNode;

/** The parser for the replies of {@link NetworkProbes}. */
final class FactsReader {

  private FactsReader() {}

  /** The parsed facts, or the reason why they cannot be parsed. */
  private record Read(Seen<NetworkFacts> facts) {}

  static Seen<NetworkFacts> read(NodeFacts facts) {
    return facts.read(Read.class, node -> new Read(reading(node))).facts();
  }

  private static Seen<NetworkFacts> reading(NodeFacts facts) {
    try {
      List<Link> links = links(json(facts, NetworkProbes.LINKS));
      List<NetworkFacts.Route> routes = new ArrayList<>();
      routes.addAll(routes(json(facts, NetworkProbes.ROUTES)));
      routes.addAll(routes(json(facts, NetworkProbes.ROUTES6)));
      Map<String, String> foreign = foreign(text(facts, NetworkProbes.MANAGERS), links);
      ConfigurationReader files = ConfigurationReader.of(facts);
      return new Seen.Present<>(
          new NetworkFacts(
              links,
              routes,
              files.configuration(
                  foreign.values(), applied(text(facts, NetworkProbes.MANAGERS), links)),
              files.digests(),
              foreign,
              speeds(text(facts, NetworkProbes.SPEEDS)),
              failed(text(facts, NetworkProbes.MANAGERS)),
              ForwardRules.parse(text(facts, NetworkProbes.MANAGERS)),
              pending(text(facts, NetworkProbes.PENDING))));
    } catch (JacksonException e) {
      return new Seen.Unknown<>("the output of ip is not JSON: " + e.getOriginalMessage());
    }
  }

  private static String text(NodeFacts facts, String probe) {
    return facts.reply(probe).map(Reply::out).orElse("");
  }

  private static JsonNode json(NodeFacts facts, String probe) {
    return JSON.readTree(text(facts, probe));
  }

  private static List<Link> links(JsonNode json) {
    List<Link> links = new ArrayList<>();
    for (JsonNode link : json) {
      links.add(link(link));
    }
    if (links.isEmpty()) {
      // a valid reply lists at least lo
      throw new StreamReadException("no interface listed");
    }
    return links;
  }

  private static Link link(JsonNode json) {
    List<Subnet> addresses = new ArrayList<>();
    for (JsonNode address : json.path("addr_info")) {
      if (address.path("scope").asString("").equals("global")) {
        Subnet.parse(address.path("local").asString("") + "/" + address.path("prefixlen").asInt(0))
            .ifPresent(addresses::add);
      }
    }
    return new Link(
        json.path("ifname").asString(""),
        json.path("ifindex").asInt(0),
        json.path("linkinfo").path("info_kind").asString(""),
        Optional.of(json.path("master").asString("")).filter(name -> !name.isEmpty()),
        Optional.of(json.path("link").asString("")).filter(name -> !name.isEmpty()),
        hasFlag(json, "UP") ? Link.State.UP : Link.State.DOWN,
        json.path("address").asString(""),
        // printed only if it differs (iproute2, ip/ipaddress.c, IFLA_PERM_ADDRESS)
        json.path("permaddr").asString(json.path("address").asString("")),
        json.path("mtu").asInt(0),
        addresses,
        bonding(json));
  }

  /** The addresses with a finite lifetime (ip-address(8), "dynamic"); none if they are unknown. */
  static List<IpAddress> leased(NodeFacts facts) {
    try {
      return json(facts, NetworkProbes.LINKS).findParents("dynamic").stream()
          .flatMap(address -> IpAddress.parse(address.path("local").asString("")).stream())
          .toList();
    } catch (JacksonException _) {
      return List.of();
    }
  }

  private static boolean hasFlag(JsonNode link, String wanted) {
    for (JsonNode flag : link.path("flags")) {
      if (flag.asString("").equals(wanted)) {
        return true;
      }
    }
    return false;
  }

  // the names of iproute2 6.15, ip/iplink_bond.c and ip/iplink_bond_slave.c
  private static Link.Bonding bonding(JsonNode link) {
    JsonNode info = link.path("linkinfo");
    if (info.path("info_kind").asString("").equals("bond")) {
      JsonNode bond = info.path("info_data");
      return new Link.Bonding(
          bond.path("mode").asString(""),
          Math.max(bond.path("miimon").asInt(0), bond.path("arp_interval").asInt(0)),
          false,
          bond.path("ad_info").path("aggregator").asInt(0),
          0);
    }
    JsonNode member = info.path("info_slave_data");
    return new Link.Bonding(
        "",
        0,
        // without a link monitor, mii_status stays UP
        member.path("mii_status").asString("").equals("UP")
            && hasFlag(link, "UP")
            && !hasFlag(link, "NO-CARRIER"),
        member.path("ad_aggregator_id").asInt(0),
        member.path("ad_actor_oper_port_state").asInt(0));
  }

  private static List<NetworkFacts.Route> routes(JsonNode json) {
    List<NetworkFacts.Route> routes = new ArrayList<>();
    for (JsonNode route : json) {
      IpAddress.parse(route.path("gateway").asString(""))
          .filter(_ -> route.path("table").asString("main").equals("main"))
          .ifPresent(
              gateway ->
                  routes.add(new NetworkFacts.Route(gateway, route.path("dev").asString(""))));
    }
    return routes;
  }

  private static Map<String, String> foreign(String out, List<Link> links) {
    Map<String, String> foreign = new HashMap<>();
    for (String line : out.lines().toList()) {
      String[] words = line.split(" ", 3);
      if (words.length < 3 || words[2].equals("unmanaged") || words[2].isEmpty()) {
        continue;
      }
      if (words[0].equals("networkd")) {
        links.stream()
            .filter(link -> words[1].equals(Integer.toString(link.index())))
            .forEach(link -> foreign.put(link.name(), "systemd-networkd"));
      } else if (words[0].equals("manager") && !words[2].startsWith("unavailable")) {
        foreign.put(words[1], "NetworkManager");
      }
    }
    return foreign;
  }

  /** The effective systemd-networkd file of each interface. */
  private static Map<String, String> applied(String out, List<Link> links) {
    Map<String, String> applied = new HashMap<>();
    for (String line : out.lines().toList()) {
      String[] words = line.split(" ", 3);
      if (words.length == 3 && words[0].equals("networkd-file") && !words[2].isEmpty()) {
        links.stream()
            .filter(link -> words[1].equals(Integer.toString(link.index())))
            .forEach(link -> applied.put(link.name(), words[2]));
      }
    }
    return applied;
  }

  private static Map<String, String> failed(String out) {
    Map<String, String> failed = new TreeMap<>();
    out.lines()
        .map(line -> line.split(" "))
        .filter(words -> words.length == 3 && words[0].equals("failed"))
        .forEach(words -> failed.put(words[1], words[2]));
    return failed;
  }

  private static Map<String, Integer> speeds(String out) {
    Map<String, Integer> speeds = new HashMap<>();
    out.lines()
        .map(line -> line.split(" "))
        .filter(words -> words.length == 2 && words[1].matches("[1-9]\\d{0,7}"))
        .forEach(words -> speeds.put(words[0], Integer.parseInt(words[1])));
    return speeds;
  }

  private static NetworkFacts.Pending pending(String out) {
    return out.strip().equals("armed")
        ? NetworkFacts.Pending.CONFIRMATION
        : NetworkFacts.Pending.NOTHING;
  }
}

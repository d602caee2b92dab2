package io.cairn.engine.address;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.IpQuery;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;

/**
 * The facts that one node reported about one floating IP.
 *
 * @param isThere whether an interface has the address
 * @param unitState systemd's ActiveState of its unit
 * @param enabled whether its unit starts at boot
 * @param result how the unit last ended
 */
record AddressFacts(boolean isThere, String unitState, boolean enabled, String result) {
  /** Shell that prints a line if an interface has the address, and fails if ip does. */
  static String script(IpAddress address) {
    String own = "ip -oneline address show to " + address;
    // a new node may lack iproute2, which the plan installs
    String orExit = " || exit $(($? == 127 ? 0 : $?))";
    // an IPv6 address has several spellings, so ip(8) compares it
    return !address.isIpv4()
        ? own + orExit
        : """
        if %1$s; then
          case %2$s in *'"family":"inet","local":"%3$s"'*) found=yes ;; *) found= ;; esac
        else found=$(%4$s)%5$s; fi
        [ -z "$found" ] || echo 'has inet %3$s'
        """
            .formatted(IpQuery.SHARED.answered(), IpQuery.LINKS, address, own, orExit);
  }

  static String probe(Vip layer) {
    return "address:" + layer.name();
  }

  static AddressFacts of(Vip layer, NodeFacts facts) {
    List<String> lines =
        facts
            .reply(probe(layer))
            .map(Reply::out)
            .orElse("")
            .lines()
            .filter(
                line -> !line.startsWith(AddressKeeper.LINE) && !line.startsWith(RouteUnit.LINE))
            // the kernel lists, but does not use, an IPv6 address that another host has (RFC 4862,
            // 5.4.5)
            .filter(line -> !line.contains(" dadfailed "))
            .toList();
    String[] unit = lines.isEmpty() ? new String[0] : lines.getFirst().split(" ");
    return unit.length == 3
        ? new AddressFacts(lines.size() > 1, unit[0], unit[1].equals("enabled"), unit[2])
        : new AddressFacts(false, "unknown", false, "");
  }

  static LayerState state(Vip layer, NodeName node, Context context) {
    Optional<NodeFacts> answer = context.facts(node);
    if (answer.isEmpty()) {
      return state(layer, node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer");
    }
    AddressFacts seen = of(layer, answer.get());
    String address = layer.sites().addressOn(node).address().shortText();
    boolean isWanted = context.activeOn(layer).contains(node);
    RouteFacts route = RouteFacts.of(layer, answer.get());
    if (layer.route().isPresent() && isWanted && seen.isThere()) {
      return new LayerState(
          layer.name(),
          node,
          route.health(),
          Activity.inUse("here"),
          address + ", " + route.words(),
          Optional.empty(),
          route.findings(layer, node));
    }
    if (seen.isThere()) {
      return isWanted
          ? state(layer, node, Health.OK, Activity.inUse("here"), address)
          : state(
              layer,
              node,
              Health.FAILED,
              Activity.inUse("here too"),
              address + " belongs to another node now");
    }
    if (!isWanted) {
      RoutePlanner planner = new RoutePlanner(layer, node, answer.get(), context);
      return layer.route().stream().allMatch(planner::isInstalled)
          ? state(layer, node, Health.OK, Activity.STANDBY, address)
          : state(
              layer,
              node,
              route.isEnabled() ? Health.DEGRADED : Health.ABSENT,
              Activity.STANDBY,
              address + ", route not as declared");
    }
    return seen.unitState().equals("failed") || seen.unitState().equals("activating")
        ? state(layer, node, Health.FAILED, Activity.ABSENT, "another host answers for " + address)
        : state(layer, node, Health.ABSENT, Activity.ABSENT, address);
  }

  private static LayerState state(
      Vip layer, NodeName node, Health health, Activity activity, String detail) {
    return new LayerState(
        layer.name(), node, health, activity, detail, Optional.empty(), List.of());
  }
}

package io.cairn.engine.address;

import io.cairn.contract.Health;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Stream;

/** What route.sh last found. A survey does not run the check: a provider limits the requests. */
record RouteFacts(Phase phase, String reason) {
  enum Phase {
    ABSENT,
    DISABLED,
    STOPPED,
    PENDING,
    FAILED,
    ROUTED,
    ELSEWHERE,
    UNKNOWN
  }

  static RouteFacts of(Vip layer, NodeFacts facts) {
    return facts.reply(AddressFacts.probe(layer)).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(RouteUnit.LINE))
        .map(line -> line.split(" ", 3))
        .map(words -> new RouteFacts(named(words[1]), words.length > 2 ? words[2] : ""))
        .findFirst()
        .orElse(new RouteFacts(Phase.ABSENT, ""));
  }

  private static Phase named(String word) {
    return Stream.of(Phase.values())
        .filter(each -> each.name().equalsIgnoreCase(word))
        .findFirst()
        .orElse(Phase.UNKNOWN);
  }

  boolean isEnabled() {
    return phase != Phase.ABSENT && phase != Phase.DISABLED;
  }

  Health health() {
    return switch (phase) {
      case ROUTED -> Health.OK;
      case PENDING -> Health.BUSY;
      case ABSENT, DISABLED, STOPPED, UNKNOWN -> Health.DEGRADED;
      case FAILED, ELSEWHERE -> Health.FAILED;
    };
  }

  String words() {
    return switch (phase) {
      case ROUTED -> "routed";
      case PENDING -> "being routed";
      case ABSENT, DISABLED, STOPPED -> "route not running";
      case UNKNOWN -> "route unknown";
      case FAILED -> "route failing";
      case ELSEWHERE -> "routed elsewhere";
    };
  }

  /** Only warnings: an error would refuse the plan that repairs the route. */
  List<Finding> findings(Vip layer, NodeName node) {
    Location at = Location.on(node, layer.name());
    return switch (phase) {
      case ROUTED, PENDING, ABSENT, DISABLED, STOPPED -> List.of();
      case FAILED, UNKNOWN ->
          List.of(
              Finding.warning(Code.ADDRESS_ROUTE_FAILS)
                  .at(at)
                  .saw(reason, "")
                  .because(
                      "Clients may not reach the active node, now or after a failover. The node keeps trying.",
                      "Read the commands' output on the node: journalctl --unit='cairn-route-*'"));
      case ELSEWHERE ->
          List.of(
              Finding.warning(Code.ADDRESS_ROUTED_ELSEWHERE)
                  .at(at)
                  .saw("'check' exited with status 1", "")
                  .because(
                      "The route was changed after this node had set it, and the node does not take it back by itself.",
                      "If this node is to serve the clients, run 'cairn apply'."));
    };
  }
}

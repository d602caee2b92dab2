package io.cairn.engine.network;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The failed services of ifupdown and systemd-networkd. One that timed out at boot is restarted;
 * any other failure would only recur.
 */
final class FailedServices {
  // systemd kills the services after 5 minutes (TimeoutStartSec= of both)
  private static final String TOO_SLOW = "timeout";

  private FailedServices() {}

  /** The services that timed out. */
  static List<String> tooSlow(NetworkFacts facts) {
    return new TreeMap<>(facts.failed())
        .entrySet().stream()
            .filter(service -> service.getValue().equals(TOO_SLOW))
            .map(Map.Entry::getKey)
            .toList();
  }

  /**
   * Starts the services again. Active interfaces stay up: ifup skips an interface that it has
   * configured.
   */
  static Step.Builder start(NodeName node, Collection<String> services) {
    List<String> names = List.copyOf(services);
    return Step.node("network", "start", node)
        .mark(PlanSymbol.CHANGE)
        .says(
            "Start " + String.join(", ", names) + " again, leaving active interfaces up",
            names.size() == 1 ? "the service timed out" : "the services timed out")
        .runs(Command.script(script(names)))
        .check(
            Guard.that(
                "none of the services has failed",
                "! systemctl is-failed -- " + Shell.join(names) + " > /dev/null"));
  }

  // A killed ifup leaves an address behind, on which the next one fails ("Address already
  // assigned", seen with 0.8.41). In that case the script continues, and marks the interface as
  // configured.
  private static String script(List<String> services) {
    return """
    for service in %s; do
      progress "starting $service"
      systemctl start -- "$service" && continue
      for name in $(ifquery --list; ifquery --list --allow=hotplug); do
        if ! ifquery --state "$name" > /dev/null &&
          [ -n "$(ip -oneline address show dev "$name" scope global 2> /dev/null)" ]; then
          ifup --ignore-errors "$name"
        fi
      done
      systemctl start -- "$service"
    done"""
        .formatted(Shell.join(services));
  }

  static List<NodeState> states(NodeName node, NetworkFacts facts) {
    List<NodeState> states = new ArrayList<>();
    new TreeMap<>(facts.failed())
        .forEach(
            (service, result) ->
                states.add(
                    new NodeState(
                        node,
                        service,
                        Health.DEGRADED,
                        shown(result),
                        List.of(finding(node, service, result)))));
    return states;
  }

  static List<Finding> findings(NodeName node, NetworkFacts facts) {
    return states(node, facts).stream().flatMap(state -> state.findings().stream()).toList();
  }

  private static String shown(String result) {
    return result.equals(TOO_SLOW) ? "timed out" : "failed: " + result;
  }

  private static Finding finding(NodeName node, String service, String result) {
    return Finding.warning(Code.NET_SERVICE_FAILED)
        .at(Location.on(node, service))
        .saw(shown(result), "every interface brought up at boot")
        .because(
            "Interfaces may be missing or partially configured.",
            result.equals(TOO_SLOW)
                ? "Start the service again; active interfaces stay up:\n  cairn apply"
                : "Identify the interface, correct its configuration, and start the service:\n"
                    + "  journalctl --boot --unit '"
                    + service
                    + "'\n  systemctl start '"
                    + service
                    + "'");
  }
}

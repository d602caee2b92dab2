package io.cairn.engine.network;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.engine.network.change.NetworkRefusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The state of a node's networks, for {@code status}. */
final class NetworkStates {
  private NetworkStates() {}

  static List<NodeState> of(NodeVerdict verdict) {
    List<NodeState> states = new ArrayList<>();
    for (DesiredNetwork wanted : verdict.wanted()) {
      Decider decider = verdict.decider(wanted);
      List<Finding> findings =
          verdict.findings().stream()
              .filter(
                  finding ->
                      finding.location().network().filter(wanted.network()::equals).isPresent())
              .toList();
      states.add(
          new NodeState(
              verdict.node(),
              NodeState.aspectOf(wanted.network()),
              health(decider),
              decider.fits()
                  ? wanted.shown()
                      + speed(wanted, verdict.facts())
                      + faults(wanted, verdict.facts())
                  : NetworkRefusals.shown(verdict.facts(), wanted),
              findings));
    }
    states.addAll(FailedServices.states(verdict.node(), verdict.facts()));
    return states;
  }

  private static Health health(Decider decider) {
    Optional<BondHealth> bond = BondHealth.of(decider.wanted(), decider.facts());
    if (!decider.isConnected() || bond.filter(one -> one.working().isEmpty()).isPresent()) {
      return Health.FAILED;
    }
    if (!decider.fits() || bond.filter(one -> !one.faults().isEmpty()).isPresent()) {
      return Health.DEGRADED;
    }
    return switch (decider.facts().pending()) {
      case NOTHING -> Health.OK;
      case CONFIRMATION -> Health.BUSY;
    };
  }

  private static String speed(DesiredNetwork wanted, NetworkFacts facts) {
    return Optional.ofNullable(facts.speeds().get(wanted.device().text()))
        .map(speed -> ", " + speed + " Mb/s")
        .orElse("");
  }

  private static String faults(DesiredNetwork wanted, NetworkFacts facts) {
    return BondHealth.of(wanted, facts).stream()
        .flatMap(bond -> bond.faults().stream())
        .map(fault -> "; " + fault)
        .collect(Collectors.joining());
  }
}

package io.cairn.engine.network;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Seen;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.network.change.Configuration;
import io.cairn.engine.network.change.Decider;
import io.cairn.engine.network.change.Decision;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.engine.network.change.NetworkRefusals;
import io.cairn.graph.Guest;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The decisions and findings for all networks of one node.
 *
 * @param namings those of its NICs that can get their names
 * @param configured its configuration as surveyed; empty if no supported tool manages it
 * @param written its configuration afterwards
 * @param changes in the order of the networks; none if any network is refused
 */
record NodeVerdict(
    NodeName node,
    NetworkFacts facts,
    List<DesiredNetwork> wanted,
    List<NicNaming> namings,
    Optional<Configuration> configured,
    Optional<Configuration> written,
    List<Decision.Change> changes,
    List<Finding> findings) {
  NodeVerdict {
    wanted = List.copyOf(wanted);
    namings = List.copyOf(namings);
    changes = List.copyOf(changes);
    findings = List.copyOf(findings);
  }

  /** Whether the running interfaces have to be reconfigured. */
  boolean isChanged() {
    return configured.isPresent() && !changes.isEmpty();
  }

  /** The comparison of one of the node's networks with the surveyed state. */
  Decider decider(DesiredNetwork network) {
    return new Decider(network, facts, new NetworkRefusals(node, network));
  }

  /** The node's verdict; empty if it did not answer, or its reply cannot be parsed. */
  static Optional<NodeVerdict> of(Context context, NodeName node) {
    Optional<Seen<NetworkFacts>> seen = context.facts(node).map(FactsReader::read);
    return seen.flatMap(Seen::found)
        .map(
            facts -> context.derived().of(NodeVerdict.class, node, () -> of(context, node, facts)));
  }

  private static NodeVerdict of(Context context, NodeName node, NetworkFacts facts) {
    List<DesiredNetwork> wanted = DesiredNetwork.of(context.cluster(), node);
    List<Finding> findings = new ArrayList<>();
    NodeDecisions decisions = new NodeDecisions(node, facts, findings);
    List<NicNaming> namings = new ArrayList<>();
    for (NicNaming naming : NicNaming.of(context.cluster(), node)) {
      if (decisions.name(naming)) {
        namings.add(naming);
      }
    }
    for (DesiredNetwork one : NodeDecisions.inOrder(wanted)) {
      NetworkRefusals refusals = new NetworkRefusals(node, one);
      conflict(context, node, one).map(refusals::conflict).ifPresent(findings::add);
      otherRoute(one, facts).map(refusals::otherRoute).ifPresent(findings::add);
      decisions.decide(one);
    }
    List<Decision.Change> changes = decisions.changes();
    findings.addAll(BondHealth.findings(node, wanted, facts));
    findings.addAll(FailedServices.findings(node, facts));
    for (DesiredNetwork one : wanted) {
      cutOff(context, node, one, facts).ifPresent(findings::add);
    }
    if (!changes.isEmpty() && facts.pending() == NetworkFacts.Pending.CONFIRMATION) {
      findings.add(new NetworkRefusals(node, wanted.getFirst()).pending());
    }
    return new NodeVerdict(
        node, facts, wanted, namings, facts.configuration(), decisions.config(), changes, findings);
  }

  /** The finding that the firewall blocks the traffic of guests on the network's bridge. */
  private static Optional<Finding> cutOff(
      Context context, NodeName node, DesiredNetwork wanted, NetworkFacts facts) {
    boolean hasContainers =
        context.cluster().bottomUpOn(node).stream()
            .anyMatch(
                layer ->
                    layer instanceof Guest guest
                        && guest.nics().stream()
                            .anyMatch(nic -> nic.network().equals(wanted.network())));
    return wanted
        .bridge()
        .filter(_ -> hasContainers)
        .flatMap(bridge -> facts.forwarded().missing(bridge.text()))
        .map(new NetworkRefusals(node, wanted)::cutOff);
  }

  /** Another holder of the node's own address: another of its interfaces, or another node. */
  private static Optional<String> conflict(Context context, NodeName node, DesiredNetwork wanted) {
    if (wanted.address().isEmpty()) {
      return Optional.empty();
    }
    IpAddress own = wanted.address().get().address();
    return context.derived().of(Holders.class, "", () -> Holders.of(context)).of(own).stream()
        .filter(holder -> !holder.node().equals(node) || !wanted.owns(holder.link()))
        .findFirst()
        .map(holder -> holder.link() + " of " + holder.node());
  }

  /** The interfaces that have an address, on all nodes in the order of the file. */
  private record Holders(Map<IpAddress, List<Holder>> byAddress) {
    static Holders of(Context context) {
      Map<IpAddress, List<Holder>> byAddress = new HashMap<>();
      for (NodeName node : context.cluster().nodes().keySet()) {
        Optional<Seen<NetworkFacts>> seen = context.facts(node).map(FactsReader::read);
        for (Link link : seen.flatMap(Seen::found).map(NetworkFacts::links).orElse(List.of())) {
          for (Subnet own : link.addresses()) {
            byAddress
                .computeIfAbsent(own.address(), _ -> new ArrayList<>())
                .add(new Holder(node, link.name()));
          }
        }
      }
      return new Holders(byAddress);
    }

    List<Holder> of(IpAddress address) {
      return byAddress.getOrDefault(address, List.of());
    }
  }

  private record Holder(NodeName node, String link) {}

  private static Optional<NetworkFacts.Route> otherRoute(
      DesiredNetwork wanted, NetworkFacts facts) {
    return wanted.gateway().flatMap(facts::route).filter(route -> !wanted.owns(route.device()));
  }
}

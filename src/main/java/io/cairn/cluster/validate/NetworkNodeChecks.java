package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftAddress;
import io.cairn.cluster.grammar.DraftNetwork;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of networks that name their nodes: every node that needs one must have it. */
record NetworkNodeChecks(Draft draft, DraftStack stack, Problems problems) {
  private static final String AT_ANOTHER_SITE =
      " if the subnet reaches there; for a routed site, declare its own network, and give the 'vip' a 'network' and an 'address' for each node";

  void run() {
    for (String name : draft.networks().keySet()) {
      if (isChecked(name)) {
        nics(name);
        addresses(name);
        draft.layers().keySet().forEach(layer -> layer(layer, name));
      }
    }
  }

  /** A misspelt node is reported as such, not by what follows from its absence. */
  private boolean isChecked(String name) {
    DraftNetwork network = network(name);
    return network.namesNodes()
        && network.fields().words("nodes").stream()
            .flatMap(words -> words.all().stream())
            .allMatch(node -> draft.nodeNames().contains(node.text()))
        && network.byNode().stream()
            .allMatch(nics -> draft.nodeNames().containsAll(nics.byKey().keySet()));
  }

  private DraftNetwork network(String name) {
    return new DraftNetwork(draft.network(name));
  }

  private void nics(String name) {
    DraftNetwork network = network(name);
    Optional<Value.Fields> nics = network.byNode();
    if (nics.isEmpty() || network.fields().words("nodes").isEmpty()) {
      return;
    }
    for (String node : draft.nodeNames()) {
      if (network.isOn(node) == nics.get().omits(node)) {
        problems.add(
            problems
                .at(ProblemCode.NICS_OF_OTHERS, nics.get().spot(node))
                .saw(
                    "'%s' is in only one of 'nodes' and 'interface' of '%s'".formatted(node, name),
                    "the same nodes in both")
                .correct("name each node of the network in 'interface', and leave 'nodes' out"));
      }
    }
  }

  /** This covers DRBD and GlusterFS too, which use only the nodes' own addresses. */
  private void addresses(String name) {
    for (String node : without(name, draft.nodes().keySet())) {
      draft.addresses(node).stream()
          .filter(address -> isIn(name, address))
          .findFirst()
          .ifPresent(
              address ->
                  refuse(
                      name,
                      List.of(node),
                      place(name),
                      "The node's address " + address + " is in that network.",
                      ""));
    }
  }

  private void layer(String name, String network) {
    Value.Fields layer = draft.layer(name);
    List<String> nodes = stack.nodesOf(name).orElse(List.of());
    // DRBD and GlusterFS use their nodes' own addresses, which are checked above
    if (Draft.type(layer).offers() == ProvidedKind.REPLICA
        || Draft.type(layer).offers() == ProvidedKind.SHARED) {
      return;
    }
    List<String> without =
        without(network, nodes).stream()
            .filter(node -> uses(layer, node, network).findAny().isPresent())
            .toList();
    without.stream()
        .flatMap(node -> uses(layer, node, network))
        .findFirst()
        .ifPresent(
            word ->
                refuse(
                    network,
                    without,
                    word.at(),
                    "'" + name + "' can run there, and needs that network.",
                    Draft.type(layer).offers() == ProvidedKind.ADDRESS ? AT_ANOTHER_SITE : ""));
  }

  private static Stream<Value.Word> uses(Value.Fields layer, String node, String network) {
    return Draft.withNics(new DraftAddress(layer).on(node)).stream()
        .flatMap(nic -> nic.word("network").stream())
        .filter(word -> word.text().equals(network));
  }

  /**
   * Checks the Corosync links of these members of automatic failover. Link N connects the Nth
   * address of each, and there are as many links as the member with the fewest has.
   */
  void links(Set<String> members) {
    int links = members.stream().mapToInt(node -> linkAddresses(node).size()).min().orElse(0);
    for (String name : draft.networks().keySet()) {
      // with a gateway the link may be routed
      if (!isChecked(name) || !draft.network(name).omits("gateway")) {
        continue;
      }
      List<String> without =
          without(name, members).stream()
              .filter(node -> draft.addresses(node).stream().noneMatch(ip -> isIn(name, ip)))
              .toList();
      boolean isLink =
          members.stream()
              .flatMap(node -> linkAddresses(node).stream().limit(links))
              .anyMatch(ip -> isIn(name, ip));
      if (isLink && !without.isEmpty()) {
        refuse(
            name,
            without,
            place(name),
            "Corosync has a link in that network, and every node with automatic failover must reach it.",
            ", or declare its 'gateway' if it is routed");
      }
    }
  }

  /** As {@code engine.pacemaker.Members} chooses them. */
  private List<IpAddress> linkAddresses(String node) {
    List<IpAddress> own =
        Optional.ofNullable(draft.nodes().get(node)).map(Draft::ownAddresses).orElse(List.of());
    boolean hasSecond =
        own.size() == 2
            && draft
                .networkWith(own.getLast())
                .filter(name -> !isIn(name, own.getFirst()))
                .isPresent();
    return hasSecond ? own : own.stream().limit(1).toList();
  }

  private boolean isIn(String network, IpAddress address) {
    return draft.subnet(network).filter(subnet -> subnet.contains(address)).isPresent();
  }

  private List<String> without(String name, Collection<String> nodes) {
    return nodes.stream()
        .filter(draft.nodeNames()::contains)
        .filter(node -> !network(name).isOn(node))
        .toList();
  }

  /** The key that names the network's nodes. */
  private String key(String name) {
    return draft.network(name).omits("nodes") ? "interface" : "nodes";
  }

  private SourceSpan place(String name) {
    return draft.network(name).spot(key(name));
  }

  private void refuse(String name, List<String> nodes, SourceSpan at, String why, String orElse) {
    String all = String.join(", ", nodes);
    problems.add(
        problems
            .at(ProblemCode.NOT_IN_NETWORK, at)
            .saw("'%s' is not on %s".formatted(name, all), "")
            .because(why)
            .correct("add %s to '%s' of '%s'%s".formatted(all, key(name), name, orElse)));
  }
}

package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.StackedResourceSyntax;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The checks of DRBD resources: the number of nodes, their options, and a common replication
 * network.
 */
final class DrbdChecks {
  /** A failover pair, plus one disaster recovery node. */
  private static final int MOST_NODES = 3;

  /** The keys that a resource without a peer can have. */
  private static final Set<String> SINGLE_KEYS =
      Set.of("type", "over", "nodes", "prefer", "backup", DrbdGrammar.PEER);

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  DrbdChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.REPLICA) {
                stack.nodesOf(name).ifPresent(nodes -> peers(name, layer, nodes));
              }
            });
  }

  private void peers(String name, Value.Fields layer, List<String> nodes) {
    if (!layer.omits(DrbdGrammar.PEER)) {
      single(name, layer, nodes);
      return;
    }
    if (nodes.size() < 2 || nodes.size() > MOST_NODES) {
      problems.add(
          problems
              .at(
                  ProblemCode.PEER_COUNT,
                  layer.words("nodes").map(Value.Words::at).orElse(layer.at()))
              .saw(
                  "'" + name + "' on " + nodes.size() + ": " + String.join(", ", nodes),
                  "nodes: [one, another], or three")
              .correct(
                  draft.nodeNames().size() == 1
                      ? "to begin with one server, add 'peer: later'"
                      : ""));
    }
    if (nodes.size() == MOST_NODES && layer.omits("address")) {
      problems.add(
          problems
              .at(ProblemCode.NO_WAY_FOR_THIRD, layer.at())
              .saw(
                  "'" + name + "' has three nodes but no floating IP ('address') for the first two",
                  "")
              .because(
                  nodes.getLast()
                      + " connects to that address to reach the current primary of the two.")
              .correct("address: a free IP address in the replication network"));
    }
    layer
        .word("resync-snapshot")
        .filter(word -> word.text().equalsIgnoreCase("true"))
        .ifPresent(word -> noVolume(layer, nodes, word));
    layer.value("protocol").ifPresent(value -> byPeer(value, nodes));
    layer.value("link").ifPresent(value -> byPeer(value, nodes));
    layer.value("on-congestion").ifPresent(value -> byPeer(value, nodes));
    layer.value("rate").ifPresent(value -> byPeer(value, nodes));
    layer.value("on-congestion").ifPresent(value -> fallsBehind(layer, value, nodes));
    oneOf(layer, "prefer", nodes);
    oneOf(layer, "source", nodes);
    Optional<SiteLink> site = SiteLink.of(draft, layer, nodes);
    site.ifPresent(link -> link.check(draft, layer, problems));
    // a lower resource that the file declares is checked as a layer of its own
    if (site.isEmpty() || StackedResourceSyntax.of(draft, layer).isEmpty()) {
      commonNetwork(name, layer, site.map(SiteLink::pair).orElse(nodes));
    }
  }

  private void single(String name, Value.Fields layer, List<String> nodes) {
    if (nodes.size() != 1) {
      problems.add(
          problems
              .at(ProblemCode.NEEDS_PEER, layer.spot(DrbdGrammar.PEER))
              .saw("'" + name + "' on " + Problems.names(nodes), "one node")
              .correct(
                  "to replicate it, remove 'peer: later'; otherwise name its one node in 'nodes'"));
      return;
    }
    oneOf(layer, "prefer", nodes);
    layer.byKey().keySet().stream()
        .filter(key -> !SINGLE_KEYS.contains(key))
        .forEach(key -> needsPeer(name, "'" + key + "'", layer.spot(key)));
    draft
        .file()
        .word("failover")
        .filter(mode -> mode.text().equals("automatic"))
        .ifPresent(mode -> needsPeer(name, "automatic failover", mode.at()));
  }

  private void needsPeer(String name, String feature, SourceSpan at) {
    problems.add(
        problems
            .at(ProblemCode.NEEDS_PEER, at)
            .saw(feature + ", but '" + name + "' has no peer yet", "")
            .correct("leave it out, or declare the second node instead of 'peer: later'"));
  }

  private void commonNetwork(String name, Value.Fields layer, List<String> nodes) {
    Optional<Value.Word> network = layer.word("network");
    if (network.isPresent()) {
      draft
          .subnet(network.get().text())
          .ifPresent(subnet -> inNetwork(name, network.get(), subnet, nodes));
    } else if (layer.omits("network")) {
      byOwnAddress(name, layer, nodes);
    }
  }

  private void noVolume(Value.Fields layer, List<String> nodes, Value.Word asked) {
    nodes.stream()
        .filter(node -> !Draft.over(layer, node).stream().allMatch(this::isVolume))
        .findFirst()
        .ifPresent(
            node ->
                problems.add(
                    problems
                        .at(ProblemCode.NO_SNAPSHOT_BELOW, asked.at())
                        .saw(
                            "no logical volume as backing device on '" + node + "'",
                            "a volume (lv, thin)")
                        .correct("leave 'resync-snapshot' out")));
  }

  /** True also for an unknown name, which is reported elsewhere. */
  private boolean isVolume(Value.Word over) {
    if (Draft.isDisk(over)) {
      return false;
    }
    return Optional.ofNullable(draft.layers().get(over.text()))
        .map(layer -> Draft.type(layer).offers())
        .filter(offer -> offer != ProvidedKind.VOLUME && offer != ProvidedKind.THIN)
        .isEmpty();
  }

  private void byPeer(Value said, List<String> nodes) {
    if (!(said instanceof Value.Fields byNode)) {
      return;
    }
    byNode
        .byKey()
        .forEach(
            (node, field) -> {
              if (!nodes.contains(node) && draft.nodeNames().contains(node)) {
                problems.add(
                    problems
                        .at(ProblemCode.NOT_A_PEER, field.key())
                        .saw("'" + node + "'", "one of " + String.join(", ", nodes)));
              }
            });
  }

  /** drbdsetup(8) refuses pull-ahead with protocols B and C, where a write waits for the peer. */
  private void fallsBehind(Value.Fields layer, Value asked, List<String> nodes) {
    for (int i = 0; i < nodes.size(); i++) {
      for (String other : nodes.subList(i + 1, nodes.size())) {
        if (isBetween(layer, "on-congestion", "pull-ahead", nodes.get(i), other)
            && !isBetween(layer, "protocol", "A", nodes.get(i), other)) {
          problems.add(
              problems
                  .at(ProblemCode.MUST_WAIT, asked.at())
                  .saw(
                      "pull-ahead between '" + nodes.get(i) + "' and '" + other + "'",
                      "protocol A between them")
                  .because(
                      "With protocol B or C a write completes only when the peer has received it.")
                  .correct("protocol: { " + other + ": A }, or leave 'on-congestion' out"));
          return;
        }
      }
    }
  }

  private static boolean isBetween(
      Value.Fields layer, String key, String word, String one, String other) {
    return switch (layer.value(key).orElse(null)) {
      case Value.Word all -> all.text().equals(word);
      case Value.Fields byNode ->
          Stream.of(one, other)
              .anyMatch(
                  node -> byNode.word(node).filter(said -> said.text().equals(word)).isPresent());
      case Value.Words _, Value.Several _ -> false;
      case null -> false;
    };
  }

  private void oneOf(Value.Fields layer, String key, List<String> nodes) {
    layer
        .word(key)
        .filter(word -> !nodes.contains(word.text()) && draft.nodeNames().contains(word.text()))
        .ifPresent(
            word ->
                problems.add(
                    problems
                        .at(ProblemCode.NOT_A_PEER, word.at())
                        .saw("'" + word.text() + "'", "one of " + String.join(", ", nodes))));
  }

  private void inNetwork(String name, Value.Word network, Subnet subnet, List<String> nodes) {
    List<String> without =
        nodes.stream()
            .filter(this::isWhole)
            .filter(node -> draft.addresses(node).stream().noneMatch(subnet::contains))
            .toList();
    if (!without.isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.NO_PEER_ADDRESS, network.at())
              .saw(
                  String.join(", ", without) + " without an address in " + subnet,
                  "an address of each peer in '" + network.text() + "'")
              .because("The peers of '" + name + "' replicate over this network."));
    }
  }

  private boolean isWhole(String node) {
    return Optional.ofNullable(draft.nodes().get(node))
        .filter(f -> f.broken().isEmpty())
        .isPresent();
  }

  private void byOwnAddress(String name, Value.Fields layer, List<String> nodes) {
    Set<String> networks = new TreeSet<>();
    List<String> without =
        nodes.stream()
            .filter(
                node ->
                    Optional.ofNullable(draft.nodes().get(node))
                        .filter(fields -> fields.omits("address"))
                        .isPresent())
            .toList();
    if (!without.isEmpty()) {
      noAddress(name, layer, nodes, without);
    }
    for (String node : nodes) {
      Optional<Value.Fields> fields = Optional.ofNullable(draft.nodes().get(node));
      fields
          .flatMap(f -> f.word("address"))
          .flatMap(Draft::address)
          .flatMap(this::network)
          .ifPresent(networks::add);
    }
    if (networks.size() > 1) {
      problems.add(
          problems
              .at(ProblemCode.PEERS_APART, layer.at())
              .saw(
                  "the nodes of '"
                      + name
                      + "' have their addresses in "
                      + String.join(" and ", networks),
                  "addresses in one network")
              .correct(
                  shared(nodes)
                      .map(n -> "name the network that they share:\nnetwork: " + n)
                      .orElse("")));
    }
  }

  /** A network in which every one of the nodes has some address. */
  private Optional<String> shared(List<String> nodes) {
    return draft.networks().keySet().stream()
        .filter(network -> nodes.stream().allMatch(node -> isIn(node, network)))
        .findFirst();
  }

  private boolean isIn(String node, String network) {
    Optional<Subnet> subnet = draft.subnet(network);
    return subnet.isPresent() && draft.addresses(node).stream().anyMatch(subnet.get()::contains);
  }

  private Optional<String> network(IpAddress address) {
    return draft.networkWith(address);
  }

  private void noAddress(
      String name, Value.Fields layer, List<String> nodes, List<String> without) {
    String first = without.getFirst();
    problems.add(
        problems
            .at(ProblemCode.NO_PEER_ADDRESS, layer.at())
            .saw("'" + name + "' needs a replication address for " + String.join(", ", without), "")
            .correct(
                shared(nodes)
                    .map(network -> "network: " + network + ", where all of them have an address")
                    .orElse(
                        "give each node an address, as in\n"
                            + first
                            + ": { ssh: ..., address: 10.0.254.1 }")));
  }
}

package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.GlusterGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.Subnet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The checks that a GlusterFS volume's nodes divide into replica sets, and share a network. */
final class GlusterChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;
  private final Map<String, String> firstVolumeOn = new HashMap<>();

  GlusterChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).equals(GlusterGrammar.GLUSTER)) {
                layer.word("replica").ifPresent(replica -> sets(layer, replica));
                taken(name, layer);
                serversInNetwork(layer);
                oneNetworkPerServer(name, layer);
              }
            });
  }

  /** The nodes with bricks, in order. */
  static List<String> bricksOf(Value.Fields layer, DraftStack stack) {
    return Draft.over(layer).stream()
        .findFirst()
        .flatMap(over -> stack.nodesOf(over.text()))
        .orElse(List.of());
  }

  private void sets(Value.Fields layer, Value.Word replica) {
    int replicaCount = Integer.parseInt(replica.text());
    List<String> nodes = bricksOf(layer, stack);
    if (!nodes.isEmpty() && (nodes.size() < 2 || nodes.size() % replicaCount != 0)) {
      problems.add(
          problems
              .at(ProblemCode.BRICK_COUNT, replica.at())
              .saw(
                  "%d on %s".formatted(replicaCount, String.join(", ", nodes)),
                  replicaCount == 1
                      ? "several nodes"
                      : "a multiple of " + replicaCount + " nodes"));
    }
    if (GlusterGrammar.isArbitrated(layer) && replicaCount != 3) {
      problems.add(
          problems
              .at(ProblemCode.BRICK_COUNT, layer.word("arbiter").orElseThrow().at())
              .saw("an arbiter with 'replica: " + replicaCount + "'", "replica: 3")
              .because("An arbiter is the third brick of three, and stores only metadata."));
    }
  }

  private void serversInNetwork(Value.Fields layer) {
    Value.Word network = layer.word("network").orElse(null);
    Subnet subnet = network == null ? null : draft.subnet(network.text()).orElse(null);
    if (network == null || subnet == null) {
      return;
    }
    List<String> without =
        bricksOf(layer, stack).stream()
            .filter(node -> draft.addresses(node).stream().noneMatch(subnet::contains))
            .toList();
    if (!without.isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.STORAGE_NETWORK, network.at())
              .saw(
                  String.join(", ", without) + " without an address in " + subnet,
                  "an 'address' of each server in '" + network.text() + "'"));
    } else {
      outsideClient(layer, network, subnet);
    }
    // valid_host_name of libglusterfs/src/common-utils.c
    if (!network.text().matches("[A-Za-z0-9-]*[A-Za-z0-9]")) {
      problems.add(
          problems
              .at(ProblemCode.RESERVED_NAME, network.at())
              .saw(
                  "a storage network '" + network.text() + "'", "letters, digits and inner hyphens")
              .because("The network's name becomes a part of the host names of the bricks."));
    }
  }

  /** A client outside the network finds the servers by their SSH addresses, in /etc/hosts. */
  private void outsideClient(Value.Fields layer, Value.Word network, Subnet subnet) {
    Optional<String> client =
        layer.words("clients").stream()
            .flatMap(words -> words.all().stream())
            .map(Value.Word::text)
            .filter(draft.nodes()::containsKey)
            .filter(node -> draft.addresses(node).stream().noneMatch(subnet::contains))
            .findFirst();
    Optional<String> server =
        bricksOf(layer, stack).stream()
            .filter(node -> draft.addresses(node).stream().allMatch(subnet::contains))
            .findFirst();
    if (client.isPresent() && server.isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.STORAGE_NETWORK, network.at())
              .saw(
                  "the client %s outside '%s', and no other IP address of %s"
                      .formatted(client.get(), network.text(), server.get()),
                  "an 'address' of the client in that network, or an IP address in the server's 'ssh'"));
    }
  }

  /** A server is in one trusted storage pool, which lists it by one name. */
  private void oneNetworkPerServer(String name, Value.Fields layer) {
    for (String server : bricksOf(layer, stack)) {
      String first = firstVolumeOn.computeIfAbsent(server, _ -> name);
      if (!networkOf(draft.layer(first)).equals(networkOf(layer))) {
        problems.add(
            problems
                .at(ProblemCode.STORAGE_NETWORK, layer.at())
                .saw(
                    "'%s' and '%s' with different 'network'".formatted(first, name),
                    "the same 'network', because both have a brick on " + server));
        return;
      }
    }
  }

  private static Optional<String> networkOf(Value.Fields layer) {
    return layer.word("network").map(Value.Word::text);
  }

  private void taken(String name, Value.Fields layer) {
    if (draft.layers().containsKey(name + GlusterGrammar.VOLUME)) {
      problems.add(
          problems
              .at(ProblemCode.RESERVED_NAME, layer.at())
              .saw(
                  "a layer '%1$s%2$s' beside '%1$s'".formatted(name, GlusterGrammar.VOLUME),
                  "another name: this one is reserved for the volume below '" + name + "'"));
    }
  }
}

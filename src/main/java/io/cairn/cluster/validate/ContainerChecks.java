package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.ImpliedFileSystem;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.RouteGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

/**
 * The checks that a container, VM or floating IP runs on one node only, and has a usable network.
 */
final class ContainerChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  ContainerChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              switch (Draft.type(layer).offers()) {
                case NOTHING, MACHINE, ADDRESS -> {
                  once(name, layer);
                  fileSystem(name, layer);
                  Draft.withNics(layer).forEach(nic -> network(name, layer, nic));
                }
                case SERVICE, TIMER -> once(name, layer);
                default -> {}
              }
            });
  }

  private void once(String name, Value.Fields layer) {
    List<String> nodes = stack.nodesOf(name).orElse(List.of());
    boolean isBacked =
        Draft.over(layer).stream().allMatch(over -> StackChecks.fits(draft, layer, over));
    if (isBacked
        && !Draft.over(layer).isEmpty()
        && nodes.size() > 1
        && !isShared(name)
        && !stack.replicas().containsKey(name)) {
      String named = Draft.over(layer).getFirst().text();
      String below =
          Optional.ofNullable(draft.layers().get(named))
              .flatMap(ImpliedFileSystem::deviceBelow)
              .orElse(named);
      problems.add(
          problems
              .at(ProblemCode.RUNS_TWICE, layer.at())
              .saw(
                  "'" + below + "' is on " + String.join(", ", nodes) + ", each with its own data",
                  Draft.type(layer).offers() == ProvidedKind.MACHINE
                      ? "a DRBD resource, or a volume on one node"
                      : "a file system over DRBD, or on one node")
              .correct("nodes: [" + nodes.getFirst() + "] for '" + below + "'"));
    }
  }

  /** A container that is still over a block device did not get its implied file system. */
  private void fileSystem(String name, Value.Fields layer) {
    String implied = ImpliedFileSystem.name(name);
    String why = "its 'over' is not a single name";
    if (draft.layerNames().contains(implied)) {
      why = "another layer has the name '" + implied + "'";
    } else if (!LayerName.isValid(implied)) {
      why = "the name '" + implied + "' is too long";
    }
    for (Value.Word over : ImpliedFileSystem.devices(draft, layer).stream().limit(1).toList()) {
      problems.add(
          problems
              .at(ProblemCode.CONTAINER_FILE_SYSTEM, over.at())
              .saw("'" + name + "' over '" + over.text() + "', and " + why, "a file system")
              .because("Cairn cannot add the file system between them.")
              .correct(
                  "declare one, and name it in 'over':\n{ type: ext4, over: %s, mount: %s }"
                      .formatted(over.text(), ImpliedFileSystem.mount(name))));
    }
  }

  /** Whether a shared file system, or a service without storage, is somewhere below. */
  private boolean isShared(String name) {
    return Draft.type(draft.layer(name)).offers() == ProvidedKind.SHARED
        || ServiceChecks.isWithoutStorage(draft.layer(name))
        || (!stack.circular().contains(name)
            && DraftStack.lower(draft, name).stream().anyMatch(this::isShared));
  }

  private void network(String name, Value.Fields layer, Value.Fields nic) {
    Optional<Value.Word> network = nic.word("network");
    Optional<Value.Word> address = nic.word("address");
    if (address.isPresent() && nic.omits("network") && nic.omits(RouteGrammar.ROUTE)) {
      problems.add(
          problems
              .at(ProblemCode.ADDRESS_ALONE, address.get().at())
              .saw(
                  "'" + name + "' with an address and no network",
                  "network: the network to attach it to"));
    }
    network
        .map(Value.Word::text)
        .map(draft.networks()::get)
        .filter(_ -> Draft.type(layer).offers() != ProvidedKind.ADDRESS)
        .ifPresent(fields -> bridge(name, network.get(), fields));
    address.ifPresent(
        word ->
            network.ifPresent(
                n ->
                    draft
                        .subnet(n.text())
                        .ifPresent(
                            subnet ->
                                new HostAddressRules(problems)
                                    .in(
                                        subnet,
                                        Draft.address(word).orElseThrow(),
                                        n.text(),
                                        word))));
  }

  private void bridge(String name, Value.Word network, Value.Fields fields) {
    if (fields.omits("bridge")) {
      problems.add(
          problems
              .at(ProblemCode.NO_BRIDGE, fields.at())
              .saw(
                  "'" + network.text() + "' without 'bridge', and '" + name + "' is attached to it",
                  "bridge: br0, or another name"));
    }
  }
}

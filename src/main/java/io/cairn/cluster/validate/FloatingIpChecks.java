package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftAddress;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The checks of floating IPs that do not stay in one network. */
record FloatingIpChecks(Draft draft, DraftStack stack, Problems problems) {
  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.ADDRESS) {
                sites(name, new DraftAddress(layer));
              }
            });
  }

  private void sites(String name, DraftAddress address) {
    for (String key : DraftAddress.KEYS) {
      address.entries(key).ifPresent(entries -> nodes(name, key, entries));
    }
    if (address.sites().size() > 1) {
      tiedToNetwork(name)
          .or(() -> tiedToAddress(name))
          .ifPresent(
              why ->
                  problems.add(
                      problems
                          .at(ProblemCode.ADDRESS_BY_SITE, address.layer().spot("address"))
                          .saw(
                              "'" + name + "' differs between its nodes",
                              "one network and one address")
                          .because(why)));
    }
  }

  private void nodes(String name, String key, Value.Fields entries) {
    Set<String> named = entries.byKey().keySet();
    stack
        .nodesOf(name)
        .filter(_ -> entries.broken().isEmpty() && draft.nodeNames().containsAll(named))
        .filter(nodes -> !named.equals(Set.copyOf(nodes)))
        .ifPresent(
            nodes ->
                problems.add(
                    problems
                        .at(ProblemCode.ADDRESS_NODES, entries.at())
                        .saw(
                            "'%s' for %s".formatted(key, String.join(", ", named)),
                            "an entry for each of " + String.join(", ", nodes))));
  }

  /** The reason why the floating IP can only move within one network. */
  private Optional<String> tiedToNetwork(String name) {
    if (!draft.file().omits("provider")) {
      return Optional.of("With a 'provider', a floating IP is a port in one of its networks.");
    }
    if (draft.file().word("adopt").filter(word -> FieldValues.isTrue(word.text())).isPresent()) {
      return Optional.of("A hand-over keeps the floating IP as it is. Change it afterwards.");
    }
    String resource = stack.replicas().get(name);
    boolean follows = resource != null && !DrbdGrammar.isShared(draft.layer(resource));
    return follows || stack.nodesOf(name).isEmpty()
        ? Optional.empty()
        : Optional.of("It does not follow a DRBD resource with one primary.");
  }

  /** Exports and Compose applications have one configuration, with the address, for all nodes. */
  private Optional<String> tiedToAddress(String name) {
    Set<String> above = new HashSet<>(Set.of(name));
    for (String upper : stack.bottomUp()) {
      Value.Fields layer = draft.layer(upper);
      if (Draft.over(layer).stream().anyMatch(over -> above.contains(over.text()))) {
        above.add(upper);
        if (Draft.type(layer).offers() == ProvidedKind.SERVICE && layer.omits("unit")) {
          return Optional.of(
              "'"
                  + upper
                  + "' is over it, and an export or a Compose application is bound to one address.");
        }
      }
    }
    return Optional.empty();
  }
}

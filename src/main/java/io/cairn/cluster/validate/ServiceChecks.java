package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The checks of services: each has its own systemd unit, and a clear placement. */
final class ServiceChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  ServiceChecks(Draft draft, DraftStack stack, Problems problems) {
    this.stack = stack;
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    Map<String, String> units = new HashMap<>();
    Set<String> withoutStorage = withoutStorage();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.SERVICE) {
                layer.word("unit").ifPresent(unit -> once(name, unit, units));
                placement(name, layer);
                // an export over such an address mixes DRBD with another layer, which is FILE-86
                if (!layer.omits("unit")) {
                  Draft.over(layer).stream()
                      .filter(
                          over -> withoutStorage.contains(over.text()) && isAddress(over.text()))
                      .forEach(over -> overKeepalived(name, over));
                }
              }
            });
  }

  /** Whether the layer is a service that names nodes instead of layers. */
  static boolean isWithoutStorage(Value.Fields layer) {
    return Draft.type(layer).offers() == ProvidedKind.SERVICE && layer.omits("over");
  }

  private void placement(String name, Value.Fields layer) {
    if (!layer.omits("over") && layer.words("nodes").isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.SERVICE_PLACEMENT, layer.spot("nodes"))
              .saw("both 'over' and 'nodes' in '" + name + "'", "one of them")
              .because("A service runs where the layers below it are active.")
              .correct("leave 'nodes' out here"));
    }
  }

  private boolean isAddress(String name) {
    return Draft.type(draft.layer(name)).offers() == ProvidedKind.ADDRESS;
  }

  private void overKeepalived(String name, Value.Word over) {
    problems.add(
        problems
            .at(ProblemCode.SERVICE_PLACEMENT, over.at())
            .saw(
                "'%s' over '%s', a floating IP without storage".formatted(name, over.text()),
                "the floating IP over the service")
            .because("keepalived moves that address, and starts no service.")
            .correct(
                "give '%s' 'nodes' instead of 'over', and let it listen on all addresses"
                    .formatted(name)));
  }

  /** The services with {@code nodes}, and the layers that have only such layers below them. */
  private Set<String> withoutStorage() {
    Set<String> found = new HashSet<>();
    for (String name : stack.bottomUp()) {
      List<Value.Word> below = Draft.over(draft.layer(name));
      if (isWithoutStorage(draft.layer(name))
          || (!below.isEmpty() && below.stream().allMatch(over -> found.contains(over.text())))) {
        found.add(name);
      }
    }
    return found;
  }

  private void once(String name, Value.Word unit, Map<String, String> units) {
    String other = units.putIfAbsent(unit.text(), name);
    if (other != null) {
      problems.add(
          problems
              .at(ProblemCode.UNIT_TWICE, unit.at())
              .saw(
                  "'" + unit.text() + "' is also the unit of '" + other + "'",
                  "a separate unit for each service"));
    }
  }
}

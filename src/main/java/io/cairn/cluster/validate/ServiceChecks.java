package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashMap;
import java.util.Map;

/** The check that no two services share a systemd unit. */
final class ServiceChecks {
  private final Draft draft;
  private final Problems problems;

  ServiceChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    Map<String, String> units = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.SERVICE) {
                layer.word("unit").ifPresent(unit -> once(name, unit, units));
              }
            });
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

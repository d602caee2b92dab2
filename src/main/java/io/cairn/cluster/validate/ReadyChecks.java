package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.ReadyGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.Endpoint;

/**
 * The readiness checks: {@code ready-timeout} needs {@code ready}, and a VM's check needs an
 * address.
 */
record ReadyChecks(Draft draft, Problems problems) {
  void run() {
    draft.layers().forEach(this::check);
  }

  private void check(String name, Value.Fields layer) {
    if (layer.omits(ReadyGrammar.READY)) {
      layer
          .word(ReadyGrammar.TIMEOUT)
          .ifPresent(
              timeout ->
                  report(
                      timeout,
                      "'ready-timeout' for '" + name + "', which has no 'ready'",
                      "'ready' beside it, as in ready: 5432"));
    } else if (Draft.type(layer).offers() == ProvidedKind.MACHINE) {
      layer.word(ReadyGrammar.READY).ifPresent(ready -> ofVm(name, layer, ready));
    }
  }

  private void ofVm(String name, Value.Fields layer, Value.Word ready) {
    Endpoint.parse(ready.text())
        .ifPresent(
            endpoint -> {
              if (endpoint.isLoopback()) {
                report(
                    ready,
                    "a loopback address for the VM '" + name + "', which is checked from its node",
                    "a URL without a host, as in http://:8080/, or with the VM's name or address");
              } else if (endpoint.host().isEmpty() && layer.word("address").isEmpty()) {
                report(
                    ready,
                    "'ready' without a host for the VM '" + name + "', which has no 'address'",
                    "'address' beside it, or a URL with a host, as in http://web.example.org/");
              }
            });
  }

  private void report(Value.Word word, String seen, String wanted) {
    problems.add(problems.at(ProblemCode.IMPOSSIBLE, word.at()).saw(seen, wanted));
  }
}

package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftAddress;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.ScalarReader;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.Subnet;
import java.util.Optional;

/** The checks that a public IP has a provider with an external network. */
final class PublicIpChecks {
  private final Draft draft;
  private final Problems problems;

  PublicIpChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    Optional<Value.Fields> cloud =
        draft.file().fields("provider").flatMap(provider -> provider.fields("openstack"));
    draft
        .layers()
        .forEach(
            (_, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.ADDRESS) {
                layer
                    .word("external")
                    .filter(word -> !word.text().matches(ScalarReader.FALSE))
                    .ifPresent(
                        word ->
                            new DraftAddress(layer)
                                .sites().stream().limit(1).forEach(site -> one(word, site, cloud)));
              }
            });
  }

  private void one(Value.Word external, Value.Fields layer, Optional<Value.Fields> cloud) {
    if (cloud.filter(fields -> !fields.omits("external")).isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.NO_OUTSIDE, external.at())
              .saw(
                  "no external network to allocate a public IP from",
                  "'external' in 'provider', too")
              .correct(
                  "provider: { openstack: { cloud: shop, image: debian-13, flavor: m1.medium,"
                      + " external: public } }"));
      return;
    }
    Optional<Subnet> within =
        cloud.flatMap(fields -> fields.word("subnet")).flatMap(word -> Subnet.parse(word.text()));
    layer
        .word("address")
        .filter(
            word ->
                within
                    .filter(subnet -> !subnet.contains(Draft.address(word).orElseThrow()))
                    .isPresent())
        .ifPresent(
            word ->
                problems.add(
                    problems
                        .at(ProblemCode.NO_OUTSIDE, word.at())
                        .saw("'" + word.text() + "'", "an address in " + within.orElseThrow())
                        .because("Only the primary network has a router.")));
  }
}

package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftAddress;
import io.cairn.cluster.grammar.LayerGrammar;
import io.cairn.cluster.grammar.NearestName;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The checks that every name resolves to one object of the expected kind. */
final class NameChecks {
  /** The keys of layers whose values may differ by node. */
  private static final List<String> BY_NODE =
      List.of("over", "on", "metadata", "protocol", "link", "on-congestion", "rate");

  private final Draft draft;
  private final Problems problems;

  NameChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    draft.layers().values().forEach(this::layer);
    draft.networks().values().forEach(this::network);
    draft.file().fields("ups").flatMap(ups -> ups.word("node")).ifPresent(this::node);
    draft
        .file()
        .words("priority")
        .ifPresent(
            words -> words.all().forEach(word -> resolve(word, "layers", draft.layerNames())));
    previousNames();
    for (String part : new String[] {"nodes", "networks", "layers"}) {
      draft.file().fields(part).ifPresent(this::caseOnly);
    }
  }

  private void layer(Value.Fields layer) {
    Draft.occupied(layer).forEach(this::known);
    layer.value("on").map(Draft::words).orElse(List.of()).forEach(this::known);
    layer
        .fields("cache")
        .flatMap(cache -> cache.value("on"))
        .map(Draft::words)
        .orElse(List.of())
        .forEach(this::known);
    layer.words("nodes").ifPresent(words -> words.all().forEach(this::node));
    if (Draft.hasClientNodes(layer)) {
      layer.words("clients").ifPresent(words -> words.all().forEach(this::node));
    }
    layer.word("prefer").ifPresent(this::node);
    layer.word("source").ifPresent(this::node);
    for (Value.Fields nic : Draft.withNics(layer)) {
      nic.word("network").ifPresent(word -> resolve(word, "networks", draft.networkNames()));
    }
    layer.word(LayerGrammar.YIELDS).ifPresent(word -> resolve(word, "layers", draft.layerNames()));
    DraftAddress.KEYS.forEach(key -> nodeKeys(layer, key));
    for (String key : BY_NODE) {
      nodeKeys(layer, key);
    }
  }

  private void network(Value.Fields network) {
    network.words("nodes").ifPresent(words -> words.all().forEach(this::node));
    nodeKeys(network, "interface");
    network.fields("bond").ifPresent(bond -> nodeKeys(bond, "members"));
    network.fields("wireguard").ifPresent(tunnel -> nodeKeys(tunnel, "address"));
    network.fields("wireguard").ifPresent(tunnel -> nodeKeys(tunnel, "endpoint"));
  }

  private void nodeKeys(Value.Fields fields, String key) {
    if (fields.value(key).orElse(null) instanceof Value.Fields byNode) {
      byNode.byKey().forEach((name, field) -> node(new Value.Word(field.key(), name)));
    }
  }

  /** A previous name ({@code was}) must be unique, and not any layer's current name. */
  private void previousNames() {
    Map<String, String> seen = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) ->
                layer
                    .word("was")
                    .ifPresent(
                        was -> {
                          String other =
                              draft.layerNames().contains(was.text())
                                  ? was.text()
                                  : seen.putIfAbsent(was.text(), name);
                          if (other != null) {
                            problems.add(inUse(was, other));
                          }
                        }));
  }

  private Problem inUse(Value.Word was, String other) {
    boolean isLayer = other.equals(was.text());
    return problems
        .at(ProblemCode.NAME_IN_USE, was.at())
        .saw(
            "'" + was.text() + "', " + (isLayer ? "which is a layer" : "as '" + other + "' was"),
            "a name that no other layer has or had")
        .because("An existing volume of that name could belong to either layer.")
        .correct("once the rename is done on all nodes, remove 'was'");
  }

  private void known(Value.Word on) {
    if (!Draft.isDisk(on)) {
      below(on);
    }
  }

  private void node(Value.Word word) {
    resolve(word, "nodes", draft.nodeNames());
  }

  private void below(Value.Word word) {
    if (draft.layerNames().contains(word.text()) || !draft.knows("layers")) {
      return;
    }
    Optional<String> nearest = NearestName.of(word.text(), draft.layerNames());
    Problem problem =
        problems
            .at(ProblemCode.UNRESOLVED, word.at())
            .saw(
                "'" + word.text() + "'",
                oneOf("layers", draft.layerNames()) + ", or a path below /dev");
    problems.add(
        nearest
            .map(name -> problem.guess("did you mean '" + name + "'?"))
            .orElseGet(
                () ->
                    problem.correct(
                        "a disk is named by its path, as in /dev/disk/by-id/virtio-store1")));
  }

  private void resolve(Value.Word word, String part, Collection<String> known) {
    if (known.contains(word.text()) || !draft.knows(part)) {
      return;
    }
    problems.add(
        problems
            .at(ProblemCode.UNRESOLVED, word.at())
            .saw("'" + word.text() + "'", oneOf(part, known))
            .guess(NearestName.question(word.text(), known)));
  }

  private static String oneOf(String part, Collection<String> known) {
    return known.isEmpty()
        ? "a name from '" + part + "', which is empty"
        : "one of the " + part + " " + Problems.names(known);
  }

  private void caseOnly(Value.Fields named) {
    Map<String, String> seen = new HashMap<>();
    named
        .byKey()
        .forEach(
            (name, field) -> {
              String other = seen.putIfAbsent(name.toLowerCase(Locale.ROOT), name);
              if (other != null) {
                problems.add(
                    problems
                        .at(ProblemCode.CASE_ONLY, field.key())
                        .saw(
                            "'" + name + "' and '" + other + "'",
                            "names that differ in more than case")
                        .because("A typo in case would refer to the wrong object."));
              }
            });
  }
}

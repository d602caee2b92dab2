package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.StackedResourceSyntax;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The checks that every layer is over a compatible layer or disk, on matching nodes. */
final class StackChecks {
  /** GPT allows 36 UTF-16 units in a partition name (UEFI 2.10, table 5-6). */
  private static final int LONGEST_LABEL = 36;

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  StackChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    circles();
    layerTwice();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              backing(name, layer);
              nodes(name, layer);
              name(name, layer);
            });
  }

  /** Checks that the layer's type is allowed over that entry of {@code over}. */
  static boolean fits(Draft draft, Value.Fields layer, Value.Word over) {
    return offer(draft, over).filter(Draft.type(layer).allowedBelow()::contains).isPresent()
        || StackedResourceSyntax.isOver(draft, layer, over);
  }

  private static Optional<ProvidedKind> offer(Draft draft, Value.Word over) {
    return Draft.isDisk(over)
        ? Optional.of(ProvidedKind.DISK)
        : Optional.ofNullable(draft.layers().get(over.text())).map(l -> Draft.type(l).offers());
  }

  /** Descending from a layer that is in or over a cycle always ends in a cycle. */
  private void circles() {
    Set<String> done = new LinkedHashSet<>();
    for (String start : stack.circular()) {
      List<String> path = new ArrayList<>();
      String at = start;
      while (done.add(at)) {
        path.add(at);
        at =
            DraftStack.lower(draft, at).stream()
                .filter(stack.circular()::contains)
                .findFirst()
                .orElseThrow();
      }
      if (path.contains(at)) {
        circle(path.subList(path.indexOf(at), path.size()));
      }
    }
  }

  private void circle(List<String> members) {
    String first = members.getFirst();
    String below = members.get(1 % members.size());
    String shown = String.join(" over ", members) + " over " + first;
    Value.Word over =
        Draft.over(draft.layer(first)).stream()
            .filter(word -> word.text().equals(below))
            .findFirst()
            .orElseThrow();
    problems.add(
        problems.at(ProblemCode.CYCLE, over.at()).saw(shown, "a stack that ends on a disk"));
  }

  private void backing(String name, Value.Fields layer) {
    LayerType type = Draft.type(layer);
    List<String> nouns = type.allowedBelow().stream().map(ProvidedKind::noun).toList();
    for (Value.Word over : Draft.over(layer)) {
      Optional<ProvidedKind> offer = offer(draft, over);
      if (offer.isPresent()
          && !fits(draft, layer, over)
          && !stack.circular().contains(over.text())) {
        String what =
            Draft.isDisk(over) ? "a disk" : "'" + over.text() + "', " + offer.get().noun();
        problems.add(
            problems
                .at(ProblemCode.WRONG_BACKING, over.at())
                .saw(type.preferredSpelling() + " over " + what, Problems.anyOf(nouns))
                .because(type.backingReason())
                .correct(
                    StackedResourceSyntax.isReplica(draft, over)
                            && type.offers() == ProvidedKind.REPLICA
                        ? "for a third replica:\n" + StackedResourceSyntax.FORM
                        : between(name, type, over.text(), offer.get())));
      }
    }
  }

  /** The layers missing below a container. Each gets a name, so that it can be grown. */
  private static String between(String name, LayerType type, String over, ProvidedKind offer) {
    String volume =
        switch (offer) {
          case POOL -> "thin";
          case GROUP -> "lv";
          case DISK,
              PARTITION,
              ARRAY,
              ENCRYPTED,
              REPLICA,
              VOLUME,
              THIN,
              FILE_SYSTEM,
              SHARED,
              NOTHING,
              MACHINE,
              ADDRESS,
              TIMER,
              SERVICE ->
              "";
        };
    if (volume.isEmpty()
        || !(type.word().equals("lxc")
            || type.allowedBelow().equals(List.of(ProvidedKind.FILE_SYSTEM)))) {
      return "";
    }
    return """
        put a volume and a file system between them:
        %1$s-disk: { type: %2$s, over: %3$s, size: 8G }
        %1$s-data: { type: ext4, over: %1$s-disk, mount: /srv/%1$s }
        and %1$s over: %1$s-data"""
        .formatted(name, volume, over);
  }

  private void layerTwice() {
    Map<String, String> holders = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              for (Value.Word over : Set.copyOf(Draft.occupied(layer))) {
                boolean exclusive =
                    fits(draft, layer, over)
                        && Draft.type(layer).offers() != ProvidedKind.ADDRESS // it writes nothing
                        && offer(draft, over).filter(ProvidedKind::isExclusive).isPresent();
                String other =
                    exclusive && !isApart(layer, over)
                        ? holders.putIfAbsent(over.text(), name)
                        : null;
                if (other != null && !other.equals(name)) {
                  problems.add(
                      problems
                          .at(ProblemCode.LAYER_TWICE, over.at())
                          .saw(
                              "'" + name + "' and '" + other + "' over '" + over.text() + "'",
                              "only one layer per device")
                          .because("The layers would overwrite each other."));
                }
              }
            });
  }

  /** The third node's backing device may have the same name as that of the lower resource. */
  private boolean isApart(Value.Fields layer, Value.Word over) {
    return StackedResourceSyntax.of(draft, layer)
        .filter(pair -> !pair.lower().equals(over.text()))
        .filter(pair -> DraftStack.lower(draft, pair.lower()).contains(over.text()))
        .isPresent();
  }

  private void nodes(String name, Value.Fields layer) {
    if (layer.value("over").orElse(null) instanceof Value.Fields byNode) {
      eachNodeHasItsOwn(layer, byNode);
    }
    // GlusterFS clients reach the volume over the network
    List<String> nodes =
        Draft.hasClientNodes(layer) ? List.of() : stack.nodesOf(name).orElse(List.of());
    for (String node : nodes) {
      Draft.occupied(layer, node).stream()
          .filter(over -> !Draft.isDisk(over) && draft.nodeNames().contains(node))
          .forEach(over -> onNodeBelow(layer, over, node));
    }
    if (stack.nodesOf(name).filter(List::isEmpty).isPresent()) {
      nowhere(name, layer);
    }
    String replica = stack.replicas().get(name);
    // FILE-170 reports the resources of one service that have different nodes
    if (replica != null
        && !replica.equals(name)
        && ResourceGroupChecks.resourcesOf(name, draft, stack).size() < 2) {
      whereTheReplicaIs(name, layer, replica);
    }
  }

  private void nowhere(String name, Value.Fields layer) {
    problems.add(
        problems
            .at(ProblemCode.WRONG_NODES, layer.spot("over"))
            .saw(
                "no node has all the layers that '" + name + "' depends on",
                "layers that share at least one node"));
  }

  private void onNodeBelow(Value.Fields layer, Value.Word over, String node) {
    Optional<List<String>> below = stack.nodesOf(over.text());
    if (below.isPresent() && !below.get().contains(node)) {
      problems.add(
          problems
              .at(ProblemCode.WRONG_NODES, declared(layer, node).orElse(over.at()))
              .saw(
                  "node '" + node + "'",
                  "a node of '" + over.text() + "': " + String.join(", ", below.get())));
    }
  }

  private static Optional<SourceSpan> declared(Value.Fields layer, String node) {
    return layer.words("nodes").map(Value.Words::all).orElse(List.of()).stream()
        .filter(word -> word.text().equals(node))
        .map(Value.Word::at)
        .findFirst();
  }

  private void eachNodeHasItsOwn(Value.Fields layer, Value.Fields byNode) {
    List<Value.Word> declared = layer.words("nodes").map(Value.Words::all).orElse(List.of());
    for (Value.Word node : declared) {
      if (byNode.omits(node.text())) {
        problems.add(
            problems
                .at(ProblemCode.WRONG_NODES, node.at())
                .saw("'over' names nothing for '" + node.text() + "'", "an entry for every node"));
      }
    }
    List<String> names = declared.stream().map(Value.Word::text).toList();
    byNode
        .byKey()
        .forEach(
            (node, field) -> {
              if (!names.isEmpty() && !names.contains(node) && draft.nodeNames().contains(node)) {
                problems.add(
                    problems
                        .at(ProblemCode.WRONG_NODES, field.key())
                        .saw("'" + node + "'", "one of 'nodes': " + String.join(", ", names)));
              }
            });
  }

  private void whereTheReplicaIs(String name, Value.Fields layer, String replica) {
    Optional<List<String>> own = stack.nodesOf(name);
    Optional<List<String>> below = stack.nodesOf(replica);
    if (own.isPresent()
        && below.isPresent()
        && below.get().containsAll(own.get())
        && !new TreeSet<>(own.get()).equals(new TreeSet<>(below.get()))) {
      problems.add(
          problems
              .at(ProblemCode.WRONG_NODES, layer.spot("nodes"))
              .saw(
                  String.join(", ", own.get()),
                  "all nodes of '" + replica + "': " + String.join(", ", below.get()))
              .because(
                  "A layer over a DRBD resource must be able to fail over to all of the resource's nodes.")
              .correct("leave 'nodes' out here"));
    }
  }

  private void name(String name, Value.Fields layer) {
    LayerType type = Draft.type(layer);
    if (type.offers() == ProvidedKind.REPLICA && name.equals("all")) {
      problems.add(
          problems
              .at(ProblemCode.RESERVED_NAME, layer.at())
              .saw("a DRBD resource 'all'", "another name")
              .because("drbdadm(8) reserves 'all' for all resources of the node."));
    }
    if (type.offers() == ProvidedKind.PARTITION && name.length() > LONGEST_LABEL) {
      problems.add(
          problems
              .at(ProblemCode.RESERVED_NAME, layer.at())
              .saw("a partition with a name of " + name.length(), "at most " + LONGEST_LABEL)
              .because("A GPT partition label cannot be longer."));
    }
  }
}

package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.StackedResourceSyntax;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.DrbdGroup;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/** The checks of services over several DRBD resources: these must be able to move together. */
final class ResourceGroupChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  ResourceGroupChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    for (String name : draft.layers().keySet()) {
      List<String> resources = List.copyOf(resourcesOf(name, draft, stack));
      if (resources.size() > 1) {
        check(name, resources);
      }
    }
  }

  /** The resources below a layer of type service; none for any other layer. */
  static SequencedSet<String> resourcesOf(String name, Draft draft, DraftStack stack) {
    SequencedSet<String> resources = new LinkedHashSet<>();
    if (Draft.type(draft.layer(name)).word().equals("service")) {
      DraftStack.lower(draft, name).stream()
          .flatMap(lower -> Optional.ofNullable(stack.replicas().get(lower)).stream())
          .forEach(resources::add);
    }
    return resources;
  }

  /** Whether services tie these two resources to the same node. */
  static boolean moveTogether(String one, String other, Draft draft, DraftStack stack) {
    return DrbdGroup.unite(
            draft.layers().keySet().stream().map(name -> resourcesOf(name, draft, stack)).toList())
        .stream()
        .anyMatch(group -> group.contains(one) && group.contains(other));
  }

  private void check(String service, List<String> resources) {
    List<String> unsupported =
        resources.stream().filter(each -> unsupportedKind(each).isPresent()).toList();
    unsupported.forEach(resource -> unsupported(service, resource));
    if (!unsupported.isEmpty()) {
      return;
    }
    for (String resource : resources) {
      samePlacement(service, resources.getFirst(), resource);
      synchronous(service, resource, "protocol", "C");
      synchronous(service, resource, "on-congestion", "block");
    }
    draft
        .file()
        .word("adopt")
        .filter(word -> FieldValues.isTrue(word.text()))
        .ifPresent(_ -> adopted(service, resources));
  }

  private Optional<String> unsupportedKind(String resource) {
    Value.Fields layer = draft.layer(resource);
    if (DrbdGrammar.isShared(layer)) {
      return Optional.of("is dual-primary");
    }
    boolean isStacked =
        stack.nodesOf(resource).filter(nodes -> nodes.size() > 2).isPresent()
            || stack.above(resource).stream()
                .anyMatch(upper -> StackedResourceSyntax.of(draft, draft.layer(upper)).isPresent());
    return isStacked ? Optional.of("has a third replica") : Optional.empty();
  }

  private void unsupported(String service, String resource) {
    problems.add(
        problems
            .at(ProblemCode.GROUP_MEMBER_KIND, draft.layer(service).spot("over"))
            .saw(
                "'%s' depends on several resources, and '%s' %s"
                    .formatted(service, resource, unsupportedKind(resource).orElseThrow()),
                "resources with two nodes and one primary")
            .because("Cairn moves only such resources together.")
            .correct("put a volume group on one resource, with a volume for each file system"));
  }

  private void samePlacement(String service, String first, String resource) {
    List<String> expected = stack.nodesOf(first).orElse(List.of());
    List<String> nodes = stack.nodesOf(resource).orElse(List.of());
    if (expected.isEmpty() || nodes.isEmpty()) {
      return;
    }
    Value.Fields layer = draft.layer(resource);
    String why = "'%s' depends on both resources, so they move together.".formatted(service);
    if (!Set.copyOf(nodes).equals(Set.copyOf(expected))) {
      problems.add(
          problems
              .at(ProblemCode.GROUP_NODES, layer.spot("nodes"))
              .saw(
                  "'%s' on %s".formatted(resource, String.join(", ", nodes)),
                  "the nodes of '%s': %s".formatted(first, String.join(", ", expected)))
              .because(why));
    } else if (!preferred(resource, nodes).equals(preferred(first, expected))) {
      problems.add(
          problems
              .at(ProblemCode.GROUP_PREFER, layer.spot("prefer"))
              .saw(
                  "'%s' prefers %s, and '%s' prefers %s"
                      .formatted(
                          resource, preferred(resource, nodes), first, preferred(first, expected)),
                  "the same preferred node")
              .because(why)
              .correct("prefer: " + preferred(first, expected)));
    }
  }

  private String preferred(String resource, List<String> nodes) {
    return draft.layer(resource).word("prefer").map(Value.Word::text).orElse(nodes.getFirst());
  }

  /**
   * DRBD keeps the order of writes only within a resource (User's Guide 8.4, "Resources"). Between
   * resources it holds only if a write completes after the peer has stored it.
   */
  private void synchronous(String service, String resource, String key, String required) {
    draft.layer(resource).value(key).map(Draft::words).orElse(List.of()).stream()
        .filter(word -> !word.text().equals(required))
        .forEach(
            word ->
                problems.add(
                    problems
                        .at(ProblemCode.GROUP_ASYNCHRONOUS, word.at())
                        .saw(
                            "'%s: %s' in '%s', one of the resources of '%s'"
                                .formatted(key, word.text(), resource, service),
                            key + ": " + required)
                        .because(
                            "Each resource could lose a different number of its last writes: after a failover, the service's data would not be from one point in time.")
                        .correct(
                            "leave '%s' out, or put all data of the service on one resource"
                                .formatted(key))));
  }

  private void adopted(String service, List<String> resources) {
    problems.add(
        problems
            .at(ProblemCode.GROUP_ADOPTED, draft.layer(service).spot("over"))
            .saw(
                "'%s' over %s, with 'adopt: true'".formatted(service, String.join(", ", resources)),
                "a service over one resource")
            .because("The hand-over takes over each resource separately.")
            .correct(
                "adopt the cluster with the service over one resource; then remove 'adopt', and add the other resources to 'over'"));
  }
}

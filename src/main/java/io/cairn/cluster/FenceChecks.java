package io.cairn.cluster;

import io.cairn.cluster.LayerType.Offer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Whether nodes may decide by themselves who takes over: only if they can cut the others' power.
 */
final class FenceChecks {
  private final Draft draft;
  private final Stack stack;
  private final Problems problems;

  FenceChecks(Draft draft, Stack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft.nodes().values().forEach(node -> node.fields("fence").ifPresent(this::oneBoard));
    new BoardChecks(draft, problems).run();
    draft
        .file()
        .word("failover")
        .filter(word -> word.text().equals("automatic"))
        .ifPresent(this::automatic);
  }

  private void oneBoard(Value.Fields fence) {
    if (fence.omits("redfish") == fence.omits("ipmi")) {
      problems.add(
          problems
              .at(Code.NO_FENCE, fence.at())
              .saw(
                  fence.omits("ipmi") ? "neither 'redfish' nor 'ipmi'" : "both",
                  "one of 'redfish' and 'ipmi'"));
    }
  }

  private boolean isFencedByProvider(Value.Fields node) {
    return Machines.isMade(node)
        && draft
            .file()
            .fields("provider")
            .flatMap(provider -> provider.fields("openstack"))
            .filter(cloud -> !cloud.omits("fence"))
            .isPresent();
  }

  private boolean liesOverReplica(String layer) {
    return Stack.lower(draft, layer).stream()
        .anyMatch(below -> Draft.type(draft.layer(below)).offers() == Offer.REPLICA);
  }

  private void automatic(Value.Word automatic) {
    Set<String> members = new LinkedHashSet<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == Offer.REPLICA) {
                List<String> nodes = stack.nodesOf(name).orElse(List.of());
                if (nodes.size() <= 2) {
                  members.addAll(nodes);
                } else if (layer.omits("address")) {
                  problems.add(
                      problems
                          .at(Code.NO_CLUSTER, layer.at())
                          .saw(
                              "a third copy of '" + name + "' without 'address'",
                              "two copies, or a pair and a third")
                          .because("Only two nodes take over from each other by themselves.")
                          .correct(
                              "address: a free one of the replication network, which moves between the first two"));
                } else if (!liesOverReplica(name)) {
                  members.addAll(nodes.subList(0, 2));
                }
              }
            });
    if (members.isEmpty()) {
      problems.add(
          problems
              .at(Code.NO_CLUSTER, automatic.at())
              .saw("no layer of type drbd", "data that another node has as well"));
    }
    for (String member : members) {
      Value.Fields node = Objects.requireNonNull(draft.nodes().get(member));
      if (node.omits("fence") && !isFencedByProvider(node)) {
        problems.add(
            problems
                .at(Code.NO_FENCE, node.at())
                .saw("'" + member + "' without 'fence'", "the board that cuts its power")
                .because(
                    "A node that does not answer may still write. Only without power it surely does"
                        + " not.")
                .correct(
                    Machines.isMade(node)
                        ? "provider: { openstack: { cloud: shop, image: debian-13, flavor:"
                            + " m1.medium, fence: cairn } }"
                        : "fence: { redfish: \"https://10.1.9.5/redfish/v1/Systems/1\", user:"
                            + " cairn }"));
      }
    }
  }
}

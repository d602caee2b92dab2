package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.MemoryShortage;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Drbd;
import io.cairn.graph.Priorities;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Stream;

/** The findings about a node's memory: for its present guests, and else as a survivor. */
record MemoryRules(NodeName node, Context context) {
  List<Finding> all() {
    MemoryBudget budget = new MemoryBudget(node, context);
    if (budget.isAmple()) {
      return List.of();
    }
    return budget
        .ofRunning()
        .filter(_ -> new Priorities(context.cluster()).areDeclared())
        .map(this::noRestart)
        .or(() -> budget.now().map(this::full))
        .map(List::of)
        .orElseGet(
            () ->
                peers()
                    .flatMap(
                        lost -> budget.without(lost).map(found -> survivor(lost, found)).stream())
                    .toList());
  }

  private Stream<NodeName> peers() {
    return context.cluster().bottomUpOn(node).stream()
        .filter(Drbd.class::isInstance)
        .flatMap(resource -> context.cluster().nodesOf(resource).stream())
        .filter(other -> !other.equals(node))
        .distinct();
  }

  private Finding survivor(NodeName lost, MemoryShortage shortage) {
    return Finding.warning(Code.NODE_NO_ROOM_TO_TAKE_OVER)
        .at(Location.of(node))
        .saw("without " + lost + ", " + shortage.demand(), "memory for the guests of both nodes")
        .because(
            "Not all guests fit after a failover. " + shortage.effect(),
            "Lower the 'memory' of a guest, or give one 'yields'. If the guests use less than they declare, set 'memory: { overcommit: SIZE }'.");
  }

  private Finding full(MemoryShortage shortage) {
    return Finding.warning(Code.NODE_MEMORY_EXCEEDED)
        .at(Location.of(node))
        .saw(shortage.demand(), "memory for all guests")
        .because(
            "Not all guests fit. " + shortage.effect(),
            "Move or stop a guest, or lower its 'memory'. If the guests use less than they declare, set 'memory: { overcommit: SIZE }'.");
  }

  private Finding noRestart(MemoryShortage shortage) {
    return Finding.error(Code.NODE_GUEST_WOULD_NOT_RESTART)
        .at(Location.of(node))
        .saw(shortage.demand(), "memory for all running guests")
        .because(
            "With 'priority', a guest that runs now would stay off after a restart.",
            "Move or stop a guest, lower its 'memory', or set 'memory: { overcommit: SIZE }'.");
  }
}

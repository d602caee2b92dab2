package io.cairn.web.page;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.shell.Printable;
import io.cairn.view.status.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The nodes themselves, apart from their layers. */
record NodesPanel(List<Row> nodes) {
  /**
   * One node.
   *
   * @param answered the time of its answer in milliseconds since the epoch; empty without one
   * @param details its rehearsals and its aspects that are not healthy, or the reason why it does
   *     not answer
   */
  record Row(
      String name,
      String address,
      boolean isWitness,
      Badge state,
      String answered,
      List<String> details) {}

  static NodesPanel of(Status status, Instant asked) {
    Map<NodeName, List<NodeState>> aspects =
        status.aspects().stream().collect(Collectors.groupingBy(NodeState::node));
    Map<NodeName, String> unreachable = status.observed().unreachable();
    List<Row> rows = new ArrayList<>();
    for (Node node : status.cluster().nodes().values()) {
      List<NodeState> shown =
          aspects.getOrDefault(node.name(), List.of()).stream()
              .filter(aspect -> aspect.health() != Health.OK || aspect.isRehearsal())
              .toList();
      Health worst =
          shown.stream().map(NodeState::health).max(Comparator.naturalOrder()).orElse(Health.OK);
      String silence = unreachable.get(node.name());
      rows.add(
          new Row(
              node.name().text(),
              node.ssh().host(),
              status.cluster().policy().witness().filter(node.name()::equals).isPresent(),
              silence == null ? Badge.of(worst) : withoutAnswer(status, node.name()),
              silence == null ? String.valueOf(asked.toEpochMilli()) : "",
              silence == null
                  ? shown.stream().map(aspect -> aspect.aspect() + ": " + aspect.detail()).toList()
                  : List.of(Printable.text(silence))));
    }
    return new NodesPanel(rows);
  }

  private static Badge withoutAnswer(Status status, NodeName node) {
    return status.isSlow(node)
        ? Badge.of(Health.UNKNOWN, "slow")
        : Badge.of(Health.FAILED, "does not answer");
  }
}

package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.service.DataPath.Kind;
import io.cairn.engine.service.DataPath.Place;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a service's data is on the storage that moves with it, by what the nodes report. */
record DataRules(Service layer, Context context) {
  private static final int NAMED = 3;

  List<Finding> findings() {
    return context.cluster().nodesOf(layer).stream()
        .flatMap(node -> Stream.concat(faults(node).stream(), notes(node).stream()))
        .toList();
  }

  /** The proved faults, which degrade the service on that node. */
  List<Finding> faults(NodeName node) {
    return Stream.of(unreplicated(node), otherData(node), logs(node))
        .flatMap(Optional::stream)
        .toList();
  }

  /** The suspicions and unknowns, which change no verdict. */
  private List<Finding> notes(NodeName node) {
    return Stream.of(openFiles(node), unknown(node)).flatMap(Optional::stream).toList();
  }

  private Optional<Finding> unreplicated(NodeName node) {
    return listed(dataOutside(node).filter(_ -> isActive(node)).map(DataPath::text))
        .map(
            seen ->
                Finding.warning(Code.SERVICE_DATA_OUTSIDE)
                    .at(Location.on(node, layer.name()))
                    .saw(seen, wanted())
                    .because(
                        "No other node gets what the service writes there, and the snapshots and backups of its file systems lack it.",
                        "Stop the service, and copy the data to the replicated file system first: a change of 'mount' moves no data."
                            + " Then set the new path on all nodes. After a move or a failover, another node may have the data that you need."
                            + " If each node is meant to have its own, list the path in 'local'."));
  }

  /**
   * A path that is missing on the active node is no obstacle: after a failover, the standby is the
   * node that has it.
   */
  Optional<Finding> otherData(NodeName node) {
    if (isActive(node)) {
      return Optional.empty();
    }
    Stream<String> leftBehind =
        active()
            .flatMap(
                active ->
                    dataOutside(active)
                        .filter(path -> path.place() == Place.OUTSIDE)
                        .map(path -> on(active, path)));
    Stream<String> own =
        dataOutside(node).filter(path -> !isOnlyCopy(path)).map(path -> on(node, path));
    return listed(Stream.concat(leftBehind, own))
        .or(() -> listed(active().flatMap(active -> otherDirectories(node, active))))
        .map(
            seen ->
                Finding.warning(Code.SERVICE_OTHER_DATA)
                    .at(Location.on(node, layer.name()))
                    .saw(seen, wanted() + ", the same on all nodes")
                    .because(
                        "After a move or a failover, the service would start with old, empty or incomplete data, or not at all.",
                        "If the active node has data outside the replicated file system, copy that data first (SERVICE-20)."
                            + " Then give the standby the same configuration and links."
                            + " If each node is meant to have its own, list the path in 'local'."));
  }

  private boolean isOnlyCopy(DataPath path) {
    return path.place() == Place.OUTSIDE
        && active()
            .flatMap(this::outside)
            .anyMatch(it -> it.place() == Place.MISSING && it.target().equals(path.target()));
  }

  /** Only a node that serves clients is a reference, so that a failed takeover can be undone. */
  private Stream<String> otherDirectories(NodeName node, NodeName active) {
    if (context.facts(active).filter(facts -> ServiceFacts.of(layer, facts).answers()).isEmpty()
        || new PostgresqlClusters(layer, context).finding(node).isPresent()) {
      return Stream.empty();
    }
    return paths(active)
        .filter(served -> served.kind() == Kind.ROOT && !served.isOutside())
        .flatMap(
            served ->
                paths(node)
                    .filter(path -> path.what().equals(served.what()))
                    .filter(path -> !path.entry().equals(served.entry()))
                    .filter(path -> !path.target().equals(served.target()))
                    .map(path -> on(node, path) + ", but on " + active + " in " + served.target()));
  }

  /**
   * MariaDB, "Binary Log Group Commit and InnoDB Flushing Performance": InnoDB syncs only the
   * prepared transaction, and recovery reads the commit from the binary log. So the active node's
   * path concerns each standby too.
   */
  private Optional<Finding> logs(NodeName node) {
    return listed(
            Stream.concat(active(), Stream.of(node))
                .flatMap(
                    each ->
                        outside(each)
                            .filter(path -> path.kind() == Kind.LOG)
                            .map(path -> on(each, path))))
        .map(
            seen ->
                Finding.warning(Code.SERVICE_LOG_OUTSIDE)
                    .at(Location.on(node, layer.name()))
                    .saw(seen, wanted())
                    .because(
                        "After a crash, MariaDB needs its binary log to finish the last commits, and may not start without it. Replication loses its position with either log.",
                        "Stop the service, copy the logs to the replicated file system, and correct the paths in their index file. Then set the new path on all nodes."));
  }

  private Optional<Finding> openFiles(NodeName node) {
    return listed(
            values("data-open", node)
                .filter(open -> outside(node).noneMatch(path -> overlap(open, path.target())))
                .sorted())
        .map(
            seen ->
                Finding.note(Code.SERVICE_WRITES_OUTSIDE)
                    .at(Location.on(node, layer.name()))
                    .saw("files are open for writing in " + seen, "")
                    .because(
                        "These files stay on this node in a move or a failover.",
                        "If the service needs them, copy them to the replicated file system, and set the new path on all nodes. Otherwise list the directory in 'local'."));
  }

  private Optional<Finding> unknown(NodeName node) {
    return listed(values("data-unknown", node))
        .map(
            seen ->
                Finding.note(Code.SERVICE_DATA_UNKNOWN)
                    .at(Location.on(node, layer.name()))
                    .saw(seen, "")
                    .because(
                        "Cairn cannot tell whether each node would serve the same data.",
                        "Check the service's configuration on that node. List a path that you have checked in 'local'."));
  }

  /** Whether one path is the other, or below it. */
  static boolean overlap(String one, String other) {
    return (one + "/").startsWith(other + "/") || (other + "/").startsWith(one + "/");
  }

  private String wanted() {
    return "a path in "
        + String.join(
            " or ", DataSurvey.of(layer, context.cluster()).map(DataSurvey::moving).orElseThrow());
  }

  private static String on(NodeName node, DataPath path) {
    return "on " + node + ", " + path.text();
  }

  private static Optional<String> listed(Stream<String> texts) {
    List<String> all = texts.distinct().toList();
    String more = all.size() > NAMED ? "; and more" : "";
    return all.stream().limit(NAMED).reduce((one, two) -> one + "; " + two).map(it -> it + more);
  }

  private Stream<NodeName> active() {
    return context.activeOn(layer).stream();
  }

  private boolean isActive(NodeName node) {
    return context.activeOn(layer).contains(node);
  }

  private Stream<DataPath> dataOutside(NodeName node) {
    return outside(node).filter(path -> path.kind() != Kind.LOG);
  }

  private Stream<DataPath> outside(NodeName node) {
    Map<String, DataPath> byTarget = new LinkedHashMap<>();
    paths(node).filter(DataPath::isOutside).forEach(it -> byTarget.putIfAbsent(it.target(), it));
    return byTarget.values().stream();
  }

  private Stream<DataPath> paths(NodeName node) {
    return DataPath.parse(output(node)).stream();
  }

  private Stream<String> values(String word, NodeName node) {
    return output(node)
        .lines()
        .filter(line -> line.startsWith(word + "\t"))
        .map(line -> line.substring(word.length() + 1));
  }

  private String output(NodeName node) {
    return context
        .facts(node)
        .flatMap(facts -> facts.reply(ServiceProbes.service(layer)))
        .map(Reply::out)
        .orElse("");
  }
}

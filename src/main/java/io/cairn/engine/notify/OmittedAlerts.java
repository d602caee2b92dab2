package io.cairn.engine.notify;

import io.cairn.contract.Context;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The entries of a node's installed settings by which the watcher goes on watching omitted layers.
 * Each entry begins with "$1" and the layer's name.
 */
record OmittedAlerts(NodeName node, NodeFacts facts, Context context) {
  /** The checks that run only on a node with entries of a function, and that function. */
  private static final Map<String, String> READS =
      Map.of(
          "split_brains", "each_resource",
          "hung_disks", "each_resource",
          "pools", "each_pool",
          "changes", "each_standby",
          "conditions", "each_condition");

  /** The declared settings with those entries, and with the checks that read them. */
  ManagedFile in(WatcherSettings declared) {
    KeptEntries installed = KeptEntries.of(WatcherSettings.PATH, facts);
    List<String> names =
        installed.lines().stream()
            .filter(line -> isEntry(line) && isOmitted(line))
            .map(line -> line.words().get(1))
            .toList();
    Predicate<KeptEntries.Line> isKept =
        line -> isEntry(line) && names.contains(line.words().get(1));
    List<String> functions =
        installed.lines().stream().filter(isKept).map(KeptEntries.Line::function).toList();
    List<String> checks =
        KeptEntries.merge(
            declared.checks(),
            installed.variable("checks"),
            check -> functions.contains(READS.getOrDefault(check, "")));
    return installed.in(declared.file(checks), isKept);
  }

  private static boolean isEntry(KeptEntries.Line line) {
    return line.function().startsWith("each_") && line.words().size() > 2;
  }

  private boolean isOmitted(KeptEntries.Line entry) {
    String name = entry.words().get(1);
    String object = entry.words().get(2);
    OmittedLayers omitted = OmittedLayers.on(node, context);
    return context.cluster().layers().keySet().stream().map(LayerName::text).noneMatch(name::equals)
        && (omitted.hasLayer(name)
            || omitted.hasFileSystem(name)
            || omitted.hasUnit(object)
            || (entry.function().equals("each_pool") && isMappedAnywhere(object)));
  }

  /** A pool has no unit, and over DRBD it is active on only one node. */
  private boolean isMappedAnywhere(String device) {
    return context.cluster().nodes().keySet().stream()
        .flatMap(each -> context.facts(each).stream())
        .anyMatch(each -> each.blocks().behind("/dev/mapper/" + device).isPresent());
  }
}

package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.UndeclaredLayer;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Containers that the file no longer declares, as far as a survey shows them: by their remaining
 * snapshots on a Btrfs file system, and by the target of the DRBD resource that they moved with.
 */
record UndeclaredContainers(NodeName node, Context context, NodeFacts facts) {
  private static final Pattern WANTED =
      Pattern.compile(
          "(?m)^Wants=" + ContainerUnit.name(new LayerName("NAME")).replace("NAME", "(.+)") + "$");

  List<Finding> findings() {
    SortedMap<LayerName, List<String>> seen = new TreeMap<>();
    for (Layer layer : context.cluster().bottomUpOn(node)) {
      switch (layer) {
        case FileSystem below ->
            SnapshotFacts.names(below, facts)
                .forEach(name -> add(name, "snapshots on " + below.name(), seen));
        case Drbd resource ->
            wanted(resource).forEach(name -> add(name, "it starts with " + resource.name(), seen));
        case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, TopLayer _ -> {}
      }
    }
    return seen.entrySet().stream()
        .filter(entry -> !context.cluster().layers().containsKey(entry.getKey()))
        .map(
            entry ->
                UndeclaredLayer.finding(
                    Code.LXC_UNDECLARED,
                    node + ": " + entry.getKey(),
                    String.join(", ", entry.getValue()),
                    UndeclaredLayer.putBack(entry.getKey().text())))
        .toList();
  }

  private static void add(LayerName name, String what, SortedMap<LayerName, List<String>> seen) {
    List<String> all = seen.computeIfAbsent(name, _ -> new ArrayList<>());
    if (!all.contains(what)) {
      all.add(what);
    }
  }

  private List<LayerName> wanted(Drbd resource) {
    return facts.file(Units.path(Units.target(resource.name()))).found().stream()
        .flatMap(text -> WANTED.matcher(text).results())
        .map(found -> found.group(1))
        .filter(LayerName::isValid)
        .map(LayerName::new)
        .toList();
  }
}

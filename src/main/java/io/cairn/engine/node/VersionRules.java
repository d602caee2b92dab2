package io.cairn.engine.node;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.Context;
import io.cairn.engine.fact.NodeFacts;
import io.cairn.engine.fact.Seen;
import io.cairn.graph.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The rules that peers run the same DRBD version. */
final class VersionRules {
  private VersionRules() {}

  static List<Finding> check(Context context) {
    List<Finding> findings = new ArrayList<>();
    Map<NodeName, String> modules = versions(context, VersionRules::module);
    Map<NodeName, String> generations = new LinkedHashMap<>();
    modules.forEach((node, version) -> generations.put(node, version.replaceAll("\\..*", "")));
    if (differ(generations)) {
      findings.add(generation(modules));
    }
    Map<NodeName, String> tools =
        versions(
            context, facts -> Optional.ofNullable(facts.system().packages().get("drbd-utils")));
    if (differ(tools)) {
      findings.add(tools(tools));
    }
    return findings;
  }

  private static Optional<String> module(NodeFacts facts) {
    return Optional.ofNullable(facts.system().modules().get("drbd"))
        .filter(version -> !version.isEmpty())
        .or(
            () ->
                KernelModules.read(facts) instanceof Seen.Present<KernelModules>(var modules)
                    ? modules.version("drbd")
                    : Optional.empty());
  }

  private static Map<NodeName, String> versions(
      Context context, Function<NodeFacts, Optional<String>> read) {
    Map<NodeName, String> versions = new LinkedHashMap<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      if (NodeProbes.carriesDrbd(context.cluster(), node)) {
        context.facts(node).flatMap(read).ifPresent(version -> versions.put(node, version));
      }
    }
    return versions;
  }

  private static boolean differ(Map<NodeName, String> versions) {
    return versions.values().stream().distinct().count() > 1;
  }

  private static String list(Map<NodeName, String> versions) {
    return versions.entrySet().stream()
        .map(entry -> entry.getKey() + " has " + entry.getValue())
        .collect(Collectors.joining(", "));
  }

  private static Finding generation(Map<NodeName, String> modules) {
    return Finding.error(Code.NODE_DRBD_MODULES_DIFFER)
        .at(Location.of(names(modules)))
        .saw(list(modules), "DRBD 8.4 on all nodes, or DRBD 9 on all nodes")
        .because(
            "Cairn supports only DRBD 8.4. DRBD 9 can read an 8.4 replica only after its metadata has been converted.",
            "Install the same kernel on all nodes. If DRBD 9 comes from the drbd-dkms package:\n  apt-get remove drbd-dkms");
  }

  // only a warning: versions differ during a rolling upgrade, and that must not block a move
  private static Finding tools(Map<NodeName, String> tools) {
    return Finding.warning(Code.NODE_DRBD_UTILS_DIFFER)
        .at(Location.of(names(tools)))
        .saw(list(tools), "the same version on all nodes")
        .because(
            "The tools on one node may reject a configuration that those on another accept.",
            "Upgrade the older one:\n  apt-get update && apt-get install --only-upgrade drbd-utils");
  }

  private static String names(Map<NodeName, String> versions) {
    return versions.keySet().stream().map(NodeName::text).collect(Collectors.joining(", "));
  }
}

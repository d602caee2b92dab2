package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Seen;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The rules that peers run the same versions of the programs that cooperate across nodes. */
final class VersionRules {
  /** These talk to the peer of a DRBD node, or write a format that the peer must read. */
  private static final List<String> ON_DRBD_NODES =
      List.of("pacemaker", "corosync", "lvm2", "lxc", "qemu-system-x86");

  private static final String GLUSTER = "glusterfs-server";

  private VersionRules() {}

  static List<Finding> check(Context context) {
    List<Finding> findings = new ArrayList<>();
    Collection<NodeName> all = context.cluster().nodes().keySet();
    List<NodeName> drbd =
        all.stream().filter(node -> NodeProbes.carriesDrbd(context.cluster(), node)).toList();
    Map<NodeName, String> modules = versions(drbd, context, VersionRules::module);
    Map<NodeName, String> generations = new LinkedHashMap<>();
    modules.forEach((node, version) -> generations.put(node, version.replaceAll("\\..*", "")));
    if (differ(generations)) {
      findings.add(generation(modules));
    }
    Map<NodeName, String> tools = versions(drbd, context, facts -> installed("drbd-utils", facts));
    if (differ(tools)) {
      findings.add(tools(tools));
    }
    ON_DRBD_NODES.forEach(name -> upstream(name, drbd, context).ifPresent(findings::add));
    upstream(GLUSTER, all, context).ifPresent(findings::add);
    return findings;
  }

  private static Optional<String> installed(String name, NodeFacts facts) {
    return Optional.ofNullable(facts.system().packages().get(name));
  }

  /** Ignores the epoch and Debian's revision (deb-version(7)), which security updates change. */
  private static Optional<Finding> upstream(
      String name, Collection<NodeName> nodes, Context context) {
    Map<NodeName, String> versions =
        versions(
            nodes,
            context,
            facts -> installed(name, facts).map(it -> it.replaceAll("^\\d+:|[-+~].*", "")));
    if (!differ(versions)) {
      return Optional.empty();
    }
    // Pacemaker Administration, "Rolling (node by node)"
    boolean isPacemaker = name.equals("pacemaker");
    return Optional.of(
        (isPacemaker
                ? Finding.warning(Code.NODE_VERSIONS_DIFFER)
                : Finding.note(Code.NODE_VERSIONS_DIFFER))
            .at(Location.of(names(versions)))
            .saw(name + ": " + list(versions), "the same version on all nodes")
            .because(
                "A node with the older version may be unable to take over from one with the newer."
                    + (isPacemaker
                        ? " An older Pacemaker cannot rejoin the cluster once its last node has left."
                        : ""),
                "Finish the upgrade on the other nodes."));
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
      Collection<NodeName> nodes, Context context, Function<NodeFacts, Optional<String>> read) {
    Map<NodeName, String> versions = new LinkedHashMap<>();
    for (NodeName node : nodes) {
      context.facts(node).flatMap(read).ifPresent(version -> versions.put(node, version));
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

package io.cairn.engine.node;

import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.NodeName;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The configuration that keeps needrestart(1) from restarting guests and the cluster stack. It
 * restarts whatever maps a replaced library, from Ubuntu 24.04 on also after an unattended upgrade
 * (discourse.ubuntu.com/t/44671), and restarting a guest's unit shuts the guest down.
 */
final class Needrestart {
  private static final String PATH = "/etc/needrestart/conf.d/cairn.conf";
  private static final String PREFIX = "needrestart: ";

  /** The part of the package probe that prints the file. */
  static final String PROBE = "[ ! -e %1$s ] || sed 's/^/%2$s/' %1$s".formatted(PATH, PREFIX);

  private Needrestart() {}

  /** Installs the file; empty if needrestart is not installed, or the file is up to date. */
  static Optional<Step> plan(Cluster cluster, NodeName node, NodeFacts facts) {
    if (!facts.system().packages().containsKey("needrestart")) {
      return Optional.empty();
    }
    OmittedLayers omitted = OmittedLayers.on(node, cluster, facts);
    ManagedFile file =
        new KeptEntries(existing(facts))
            .in(
                file(cluster, node),
                line ->
                    omitted.units().stream()
                        .flatMap(unit -> unit.layer().stream())
                        .map(Needrestart::exemption)
                        .anyMatch(line.text()::equals));
    return file.text().equals(existing(facts))
        ? Optional.empty()
        : Optional.of(
            Step.node("packages", "needrestart", node)
                .says(
                    "Exempt guests and the cluster's services from needrestart",
                    "it would restart them after a library is upgraded")
                .mark(PlanSymbol.CHANGE)
                .runs(Command.put(file))
                .provides(NodeCondition.PACKAGES.on(node))
                .build());
  }

  private static String existing(NodeFacts facts) {
    return facts.reply(NodeProbes.CANDIDATES).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(PREFIX))
        .map(line -> line.substring(PREFIX.length()) + "\n")
        .collect(Collectors.joining());
  }

  // Perl, evaluated after needrestart.conf (3.6). With 0 it only lists what needs a restart. It
  // would also reboot a container in which a library was replaced (NeedRestart::CONT::LXC);
  // a container has its layer's name, and the names of other top layers match nothing.
  private static ManagedFile file(Cluster cluster, NodeName node) {
    String containers =
        cluster.bottomUpOn(node).stream()
            .filter(TopLayer.class::isInstance)
            .map(layer -> exemption(layer.name().text()))
            .collect(Collectors.joining());
    return ManagedFile.whole(
            PATH,
            "$nrconf{override_rc}{qr(^(cairn-|corosync|pacemaker|sbd\\.|dlm\\.))} = 0;\n"
                + containers)
        .checkedBy("perl", "-c", ManagedFile.CANDIDATE);
  }

  private static String exemption(String container) {
    return "$nrconf{override_cont}{qr(^" + container + "$)} = 0;\n";
  }
}

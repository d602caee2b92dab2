package io.cairn.engine.pacemaker;

import io.cairn.contract.Engines;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.AdminState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The survey by which the node agents withhold a failback that {@code cairn move} would refuse. */
record Failback(Members members) {
  static final String PATH = "/usr/local/lib/cairn/failback.sh";

  private static final String CHECK = "      check ";

  /**
   * The first member of a group decides for all: it stays primary until the others have stopped.
   */
  List<Drbd> resources() {
    Cluster cluster = members.cluster();
    return members.resources().stream()
        .filter(resource -> cluster.policy().failback() && !resource.isShared())
        .filter(resource -> cluster.groupOf(resource).first().equals(resource))
        .toList();
  }

  /** The line in the agents' settings. */
  String setting() {
    return resources().isEmpty()
        ? ""
        : resources().stream()
            .map(resource -> resource.name() + ":" + members.preferred(resource))
            .collect(Collectors.joining(" ", "\nfailback='", "'\n"));
  }

  Optional<ManagedFile> script(NodeName node, Engines engines, NodeFacts facts) {
    if (resources().isEmpty()) {
      return Optional.empty();
    }
    StringBuilder text = new StringBuilder("case $1 in\n");
    for (Drbd resource : resources()) {
      text.append(label(resource));
      Stream.concat(
              kept(resource, node, facts),
              checks(resource, node, engines).stream().map(Failback::line))
          .distinct()
          .forEach(text::append);
      text.append("      ;;\n");
    }
    return Optional.of(
        Scripts.script(
            PATH,
            Script.resource(Failback.class, "failback.sh")
                .withShell("checks", text + "  esac")
                .text()));
  }

  private static String label(Drbd resource) {
    return "    " + resource.name() + ")\n";
  }

  private static String line(FailbackCheck check) {
    String codes = check.codes().stream().map(Code::id).collect(Collectors.joining(", "));
    return CHECK + Shell.join(List.of(codes, check.script())) + "\n";
  }

  /** One check may cover several layers, so all installed checks stay while a layer is omitted. */
  private Stream<String> kept(Drbd resource, NodeName node, NodeFacts facts) {
    OmittedLayers omitted = OmittedLayers.on(node, members.cluster(), facts);
    if (members.cluster().groupOf(resource).members().stream()
        .allMatch(member -> omitted.over(member.name().text()).units().isEmpty())) {
      return Stream.empty();
    }
    return KeptEntries.of(PATH, facts).lines().stream()
        .map(KeptEntries.Line::text)
        .dropWhile(text -> !text.equals(label(resource)))
        .skip(1)
        .takeWhile(text -> text.startsWith(CHECK));
  }

  List<FailbackCheck> checks(Drbd resource, NodeName node, Engines engines) {
    Cluster cluster = members.cluster();
    List<Layer> moving =
        cluster.groupOf(resource).members().stream()
            .flatMap(member -> cluster.upFrom(member).stream())
            .filter(layer -> cluster.nodesOf(layer).contains(node))
            .distinct()
            .toList();
    String names = Shell.join(moving.stream().map(layer -> layer.name().text()).toList());
    List<FailbackCheck> checks = new ArrayList<>();
    checks.add(
        new FailbackCheck(
            Code.STATE_DIFFERS,
            "for layer in %s; do read -r state _ < %s$layer || state=enabled; echo \"$layer is $state\"; done"
                .formatted(names, AdminState.MARKERS)));
    checks.add(
        new FailbackCheck(
            Code.HA_START_FAILED,
            "for layer in %s; do [ ! -e /var/lib/cairn/pacemaker/start-failed-$layer ] || echo \"the last start of $layer has failed on $(uname -n)\"; done"
                .formatted(names)));
    if (members.witness().isPresent()) {
      checks.add(
          new FailbackCheck(
              Code.HA_WITNESS_BLOCKS_NODE,
              "corosync-qdevice-tool -s | grep -q '^State:.*Connected' || echo 'the witness is not connected'"));
    }
    engines
        .implementing(FailbackCheck.Source.class)
        .forEach(engine -> checks.addAll(engine.failbackChecks(moving, node, cluster)));
    return checks;
  }

  /**
   * The resource for which that node is still comparing itself with its peer: a move may follow at
   * any moment.
   */
  Optional<Drbd> pending(NodeName node, PacemakerFacts seen) {
    return resources().stream()
        .filter(resource -> members.preferred(resource).equals(node))
        .filter(
            resource ->
                seen.holder(resource.name())
                    .filter(holder -> !holder.equals(node.text()))
                    .isPresent())
        .filter(
            resource -> seen.attribute(node, Cib.replica(resource)).equals(Optional.of("uptodate")))
        .filter(resource -> seen.attribute(node, Cib.failback(resource)).equals(Optional.of("no")))
        .findFirst();
  }

  /** A note, because the cause has its own finding. */
  Stream<Finding> findings(PacemakerFacts seen) {
    return resources().stream()
        .filter(
            resource ->
                seen.attribute(members.preferred(resource), Cib.failback(resource))
                    .equals(Optional.of("withheld")))
        .map(resource -> withheld(resource, members.preferred(resource)));
  }

  private static Finding withheld(Drbd resource, NodeName node) {
    return Finding.note(Code.HA_FAILBACK_WITHHELD)
        .at(Location.on(node, resource.name()))
        .saw("the preferred node differs from the active one", "")
        .because(
            "The resource stays where it runs. The nodes compare themselves again every minute.",
            "Repair the cause, or run 'cairn move %s %s'. For the difference, on %2$s:\n  journalctl --identifier=cairn-node --grep=failback"
                .formatted(resource.name(), node));
  }
}

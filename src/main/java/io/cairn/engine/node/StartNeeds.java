package io.cairn.engine.node;

import io.cairn.contract.Alerting;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.AdminState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.contract.systemd.UnitProperties;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the units of a resource's layers need from a standby itself. The survey, the alert and
 * failback run the same script, start-needs.sh.
 *
 * @param resource of a group, the first member
 */
record StartNeeds(Drbd resource, NodeName node, Cluster cluster) {
  private static final String IN_ALERT = function("", "", "false");

  private static final String IN_SURVEY =
      function(
          "print_units | ",
          Script.resource(StartNeeds.class, "shown-probe.sh").text(),
          "print_shown \"$@\"");

  /** Its limit is below those of the survey (23 s) and of an alert's check (20 s). */
  private static String function(String input, String prelude, String printShown) {
    String script =
        Script.resource(StartNeeds.class, "start-needs.sh")
            .withShell("markers", AdminState.MARKERS)
            .withShell("printShown", printShown)
            .text();
    return "start_needs() { %stimeout 18 sh -c %s sh \"$@\" 2> /dev/null; }\n"
        .formatted(input, Shell.quote(prelude + script));
  }

  /** One for each resource that can move to the node. */
  static List<StartNeeds> on(NodeName node, Cluster cluster) {
    return cluster.bottomUpOn(node).stream()
        .filter(Drbd.class::isInstance)
        .map(Drbd.class::cast)
        .filter(each -> !each.isShared() && cluster.nodesOf(each).size() > 1)
        .filter(each -> cluster.groupOf(each).first().equals(each))
        .map(each -> new StartNeeds(each, node, cluster))
        .toList();
  }

  /** Shell for a probe that has the state of each {@link #primaryUnit}. */
  static String probe(List<StartNeeds> all) {
    return all.isEmpty()
        ? ""
        : "\n"
            + IN_SURVEY
            + Script.resource(StartNeeds.class, "start-probe.sh")
                .with("mounts", all.getFirst().mounts())
                .withShell(
                    "calls",
                    all.stream().map(StartNeeds::callOnStandby).collect(Collectors.joining("\n")))
                .text();
  }

  /** What {@link #probe} needs to know from systemd. */
  SharedQuery properties() {
    Stream<String> units = layers().flatMap(layer -> Units.active(layer, cluster).stream());
    return UnitProperties.unlessActive(
        primaryUnit(), Stream.concat(Stream.of(Units.target(resource.name())), units).toList());
  }

  private String callOnStandby() {
    return "unit %s; [ \"$active\" = active ] || \"$1\" %s %s"
        .formatted(Shell.quote(primaryUnit()), resource.name(), units());
  }

  String primaryUnit() {
    return Units.active(resource, cluster).orElseThrow();
  }

  private String arguments() {
    return Shell.quote(mounts()) + " " + units();
  }

  private String mounts() {
    return cluster.bottomUpOn(node).stream()
        .filter(layer -> layer instanceof FileSystem && !Units.startsAtBoot(layer, cluster))
        .map(layer -> ((FileSystem) layer).mount())
        .collect(Collectors.joining("\n"));
  }

  private String units() {
    List<String> arguments = new ArrayList<>();
    arguments.add(resource.name() + ":" + Units.target(resource.name()));
    layers()
        .forEach(
            layer ->
                Units.active(layer, cluster)
                    .ifPresent(unit -> arguments.add(layer.name() + ":" + unit)));
    return Shell.join(arguments);
  }

  private Stream<Layer> layers() {
    return cluster.movingWith(resource).stream()
        .filter(layer -> cluster.nodesOf(layer).contains(node));
  }

  /** A package upgrade may remove a program for a moment, hence the patience. */
  Alerting.Alert alert() {
    return new Alerting.Alert(
        resource.name(),
        "warning",
        new Alerting.Notice("standby-broken", node + " could not take over " + resource.name()),
        new Alerting.Notice(
            "standby-repaired", node + " can start the layers of " + resource.name() + " again"),
        IN_ALERT
            + "systemctl is-active %s > /dev/null || { found=$(start_needs %s) && printf '%%s\\n' \"$found\" | sed -n 's/^fault \\(.*\\)/\\1./p' | paste -s -d ' '; }"
                .formatted(primaryUnit(), arguments()),
        Duration.ofMinutes(2));
  }

  /** Empty while nothing is known to be missing. */
  static Optional<NodeState> state(NodeName node, Context context) {
    List<Finding> findings =
        context.facts(node).filter(_ -> !context.isAdopting()).stream()
            .flatMap(
                facts ->
                    on(node, context.cluster()).stream()
                        .flatMap(each -> each.findings(facts, context)))
            .toList();
    Optional<Finding> fault =
        findings.stream().filter(each -> each.is(Code.NODE_CANNOT_START)).findFirst();
    return fault
        .or(() -> findings.stream().findFirst())
        .map(
            worst ->
                new NodeState(
                    node,
                    "standby role",
                    fault.isPresent() ? Health.DEGRADED : Health.OK,
                    worst.seen(),
                    findings));
  }

  private Stream<Finding> findings(NodeFacts facts, Context context) {
    return Stream.concat(
        joined(Stream.concat(lines(facts, "fault"), missingUnits(facts, context))).map(this::fault),
        joined(lines(facts, "doubt")).map(this::doubt));
  }

  /** The script cannot tell a deleted unit from one that no node has yet. */
  private Stream<String> missingUnits(NodeFacts facts, Context context) {
    if (facts.file(Units.path(primaryUnit())).isMissing()) {
      // the resource itself is absent, which its state shows
      return Stream.empty();
    }
    Stream<String> declared =
        layers()
            .filter(layer -> context.mayStart(layer, node))
            .flatMap(layer -> Units.active(layer, cluster).stream())
            .filter(unit -> facts.file(Units.path(unit)).isMissing())
            .filter(
                unit ->
                    context.activeOn(resource).stream()
                        .flatMap(active -> context.facts(active).stream())
                        .anyMatch(there -> there.file(Units.path(unit)).found().isPresent()))
            .map(unit -> unit + " is not installed");
    return Stream.concat(
        declared,
        OmittedLayers.lackedBy(node, resource, context)
            .map(unit -> unit.words() + " is not installed, and not in the cluster file"));
  }

  private Stream<String> lines(NodeFacts facts, String level) {
    String prefix = "start " + resource.name() + " " + level + " ";
    return facts.reply(NodeProbes.SERVICES).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()));
  }

  private static Stream<String> joined(Stream<String> lines) {
    return Stream.of(lines.distinct().collect(Collectors.joining("; ")))
        .filter(text -> !text.isEmpty());
  }

  private Finding fault(String seen) {
    return Finding.warning(Code.NODE_CANNOT_START)
        .at(Location.on(node, resource.name()))
        .saw(seen, "a node that can start every layer")
        .because(
            "After a failover to " + node + ", a layer would not start.",
            "Repair that on "
                + node
                + ": correct the setting, or run 'systemctl unmask UNIT' or 'apt reinstall PACKAGE'. To restore Cairn's own files, for the layers in the cluster file:\n  cairn apply");
  }

  private Finding doubt(String seen) {
    return Finding.note(Code.NODE_MAY_NOT_START)
        .at(Location.on(node, resource.name()))
        .saw(seen, "a node that can start every layer")
        .because(
            "Only a start would show whether this keeps a layer from running on " + node + ".",
            "Compare the node with the active one. A planned move tests the start, and rolls back if it fails.");
  }
}

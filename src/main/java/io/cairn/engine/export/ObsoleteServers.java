package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.contract.ExportMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The servers whose last export has left the cluster file. Until the next apply, the target of
 * their DRBD resource still names them; after an interrupted one, {@link ExportMarker} does. They
 * hold no data, and their clients must lose access.
 */
final class ObsoleteServers {
  private static final Pattern WANTED =
      Pattern.compile("(?m)^Wants=((?:nfs-server|smbd|cairn-iscsi-[\\w.-]+)\\.service)$");

  private ObsoleteServers() {}

  /** A new server may need the volume, or the port, of a former one. */
  static Condition removed(NodeName node) {
    return NodeCondition.OBSOLETE_EXPORT_SERVERS_GONE.on(node);
  }

  static List<Step> steps(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    List<Layer> layers = cluster.bottomUpOn(node);
    List<String> targets =
        layers.stream()
            .filter(Drbd.class::isInstance)
            .map(resource -> Units.target(resource.name()))
            .toList();
    return context.facts(node).stream()
        .flatMap(
            facts ->
                Stream.concat(
                        targets.stream().flatMap(target -> servers(target, facts)),
                        ExportMarker.unlisted(facts))
                    .distinct()
                    .filter(
                        unit ->
                            layers.stream()
                                .noneMatch(
                                    layer ->
                                        Units.active(layer, cluster).equals(Optional.of(unit))))
                    .map(unit -> remove(unit, starting(unit, targets, facts), node)))
        .toList();
  }

  private static List<String> starting(String unit, List<String> targets, NodeFacts facts) {
    return targets.stream()
        .filter(target -> servers(target, facts).anyMatch(unit::equals))
        .toList();
  }

  private static Stream<String> servers(String target, NodeFacts facts) {
    return facts.file(Units.path(target)).found().stream()
        .flatMap(text -> WANTED.matcher(text).results())
        .map(found -> found.group(1));
  }

  /**
   * The server leaves its targets first, or Pacemaker would count it as a failure. The unit may
   * have been that of a service layer: then there is no script, and nothing changes.
   */
  private static Step remove(String unit, List<String> targets, NodeName node) {
    String script = ExportServer.script(unit);
    return Step.node("exports", "remove-" + unit, node)
        .says("End Cairn's exports by " + unit, "the cluster file no longer declares any")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(
            targets.stream()
                .map(
                    target ->
                        Command.script(
                            "if [ -e %s ]; then\n%s\nfi"
                                .formatted(script, UnitCommands.unlist(unit, target))))
                .toList())
        .runs(ExportFiles.removal(script))
        .provides(removed(node))
        .build();
  }
}

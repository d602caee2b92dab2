package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotUnits;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * The steps that remove a container with its data and snapshots; planned only if the user named it
 * or a layer below it.
 */
final class ContainerRemoval {
  private final Lxc layer;
  private final Context context;
  private final ContainerPaths place;

  ContainerRemoval(Lxc layer, Context context) {
    this.layer = layer;
    this.context = context;
    this.place = ContainerPaths.of(layer, context.cluster());
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (context.mayDestroy(layer)) {
      for (NodeName node : context.cluster().nodesOf(layer)) {
        context
            .facts(node)
            .map(facts -> ContainerFacts.of(layer, node, context, facts))
            .ifPresent(facts -> steps.addAll(on(node, facts)));
      }
    }
    return steps;
  }

  private List<Step> on(NodeName node, ContainerFacts facts) {
    List<Step> steps = new ArrayList<>();
    SnapshotUnits.destroy(layer, node, context).ifPresent(steps::add);
    if (facts.isUp()) {
      steps.add(new ContainerLifecycle(layer, node, context).stop());
    }
    if (facts.root() != ContainerFacts.Root.UNKNOWN) {
      steps.add(delete(node));
    }
    if (facts.link().isPresent()
        || context.facts(node).filter(f -> f.file(unitPath()).isMissing()).isEmpty()) {
      steps.add(forget(node));
    }
    return steps;
  }

  /**
   * Renamed first, so that a partly deleted container is never mistaken for a complete one; then
   * deleted.
   */
  private Step delete(NodeName node) {
    String script =
        LxcShell.deleteTree(place, place.condemned())
            + "\nif [ -e %1$s ]; then mv --no-target-directory -- %1$s %2$s; fi\n"
                .formatted(Shell.quote(place.home()), Shell.quote(place.condemned()))
            + LxcShell.deleteTree(place, place.condemned())
            + "\n"
            + LxcShell.deleteTree(place, place.unfinished())
            + "\n"
            + LxcShell.deleteTree(place, place.snapshots())
            + "\nrm --recursive --force -- "
            + Shell.quote(place.schedules());
    return Step.layer(layer.name(), "delete", node)
        .says("Delete the container and its snapshots", "requested with --destroy")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DESTRUCTIVE)
        .guard(LxcGuards.isMounted(place.below(), node, context))
        .guard(place.containers().guard())
        .guard(place.own().guard())
        .guard(LxcGuards.isStopped(layer))
        .runs(Command.script(script))
        .check(LxcGuards.isAbsent(place.home() + " is gone", place.home()))
        .needs(Condition.stopped(layer.name(), node))
        .needs(SnapshotUnits.ended(layer.name(), node))
        .provides(Condition.gone(layer.name(), node))
        .build();
  }

  private Step forget(NodeName node) {
    String unit = ContainerUnit.name(layer);
    return Step.layer(layer.name(), "forget", node)
        .says("Unregister the container and remove its unit", "they still exist")
        .mark(PlanSymbol.DESTROY)
        .guard(LxcGuards.isStopped(layer))
        .runs(
            Command.script(
                Script.of(
                        """
                        [ ! -L @link@ ] || rm --force -- @link@
                        systemctl disable --quiet --no-reload -- @unit@ 2>/dev/null || true
                        rm --force -- @unitFile@ @startedConfig@
                        systemctl daemon-reload
                        systemctl reset-failed -- @unit@ 2>/dev/null || true""")
                    .with("link", place.link())
                    .withShell("unit", unit)
                    .withShell("unitFile", unitPath())
                    .withShell("startedConfig", place.started())
                    .text()))
        .needs(Condition.stopped(layer.name(), node))
        .provides(Condition.gone(layer.name(), node))
        .build();
  }

  private String unitPath() {
    return Units.path(ContainerUnit.name(layer));
  }
}

package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotUnits;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The removal of a file system and its data; only when it, or a layer below it, was named. */
final class FileSystemRemoval {
  private final FileSystem layer;
  private final Context context;

  FileSystemRemoval(FileSystem layer, Context context) {
    this.layer = layer;
    this.context = context;
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (!context.mayDestroy(layer)) {
      return steps;
    }
    for (NodeName node : context.cluster().nodesOf(layer)) {
      context
          .facts(node)
          .map(FileSystemFacts::of)
          .ifPresent(facts -> steps.addAll(on(node, facts)));
    }
    return steps;
  }

  private List<Step> on(NodeName node, FileSystemFacts facts) {
    List<Step> steps = new ArrayList<>();
    if (new FileSystemClaim(layer, node, context.cluster()).isMissing(facts.node())) {
      return steps;
    }
    SnapshotUnits.destroy(layer, node, context).ifPresent(steps::add);
    if (facts.node().mounts().at(layer.mount()).isPresent()) {
      steps.add(FileSystemPlanner.unmount(layer, node, context));
    }
    if (context.activeOn(layer).contains(node)
        && FileSystemPlanner.doesOnce(layer, node, context)) {
      steps.addAll(wipe(node, facts));
    }
    if (!isRemoved(facts)) {
      steps.add(remove(node, facts));
    }
    return steps;
  }

  private List<Step> wipe(NodeName node, FileSystemFacts facts) {
    FileSystemGuards guards = FileSystemGuards.of(layer, node, context);
    Optional<DeviceSignature> content = facts.content(guards.device());
    if (content.isEmpty()) {
      return List.of();
    }
    return switch (content.get()) {
      case DeviceSignature.Blank _, DeviceSignature.Ambiguous _ -> List.of();
      case DeviceSignature.Holds holds -> wipe(node, guards, holds);
      case DeviceSignature.Unfinished(var of) -> wipe(node, guards, of);
      case DeviceSignature.Unknown _ -> {
        List<Step> steps = new ArrayList<>(activateBelow(node));
        if (steps.isEmpty() && isWipedFromBelow()) {
          yield List.of();
        }
        steps.add(wipe(node, guards));
        yield steps;
      }
    };
  }

  /** If no replica can be promoted any more, the removal of the resource wipes the disk. */
  private boolean isWipedFromBelow() {
    return context.cluster().lowerLayers(layer).stream()
        .anyMatch(lower -> lower instanceof Drbd && context.mayDestroy(lower));
  }

  private List<Step> activateBelow(NodeName node) {
    List<Step> steps = new ArrayList<>();
    for (Layer lower : context.cluster().lowerLayers(layer)) {
      steps.addAll(context.start(lower, node));
    }
    return steps;
  }

  private List<Step> wipe(NodeName node, FileSystemGuards guards, DeviceSignature.Holds found) {
    return FileSystemRules.isOurs(found, layer) ? List.of(wipe(node, guards)) : List.of();
  }

  private Step wipe(NodeName node, FileSystemGuards guards) {
    Step.Builder step =
        Step.layer(layer.name(), "wipe", node)
            .says("Destroy the file system on " + guards.device(), "selected for destruction")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE);
    guards.isTheOneMeant().forEach(step::guard);
    step.guard(guards.isUnused())
        .guard(guards.isOursOrUnfinished())
        .runs(FileSystemCommands.wipe(guards.device()), Command.SETTLE);
    if (guards.isToBeProven()) {
      // the remains of the file system would block the next use
      step.runs(BlankDevice.zero(guards.device()));
    }
    if (context.cluster().isShared(layer)) {
      // no node may write to the file system any more
      context
          .cluster()
          .nodesOf(layer)
          .forEach(each -> step.needs(Condition.stopped(layer.name(), each)));
    }
    return step.check(guards.isBlank())
        .provides(new FileSystemClaim(layer, node, context.cluster()).released())
        .needs(above(node))
        .needs(FileSystemPlanner.needed(layer, node, context))
        .needs(Condition.stopped(layer.name(), node))
        .provides(Condition.gone(layer.name(), node))
        .build();
  }

  private boolean isRemoved(FileSystemFacts facts) {
    return facts.point(layer.name()) instanceof MountPoint.Absent
        && facts.node().file(FileSystemEngine.unitPath(layer)).isMissing()
        && !FileSystemCommands.begun(layer).isThere(facts.node());
  }

  private Step remove(NodeName node, FileSystemFacts facts) {
    FileSystemGuards guards = FileSystemGuards.of(layer, node, context);
    return Step.layer(layer.name(), "remove", node)
        .says("Remove mount point " + layer.mount() + " and its mount unit", "they still exist")
        .mark(PlanSymbol.DESTROY)
        .guard(guards.isNotMounted())
        .guard(guards.hidesNothing())
        .runs(
            new FstrimTimer(node, context.cluster()).end(layer, facts.node(), context::mayDestroy))
        .runs(FileSystemCommands.remove(layer))
        .needs(new FileSystemClaim(layer, node, context.cluster()).released())
        .needs(above(node))
        .needs(Condition.stopped(layer.name(), node))
        .provides(Condition.gone(layer.name(), node))
        .build();
  }

  private Set<Condition> above(NodeName node) {
    Set<Condition> above = new HashSet<>();
    context.cluster().above(layer).forEach(upper -> above.add(Condition.gone(upper.name(), node)));
    return above;
  }
}

package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.sizing.VgExtension;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.LvmWarning;
import io.cairn.engine.lvm.state.PoolCreationMarker;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The repair of a group after interrupted LVM commands: metadata that is inconsistent or missing on
 * some devices, and the intermediate volumes of a pool's creation.
 */
record VgRepair(VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  /** The condition that all other steps of the group wait for. */
  static Condition repaired(LayerName group, NodeName node) {
    return LayerCondition.REPAIRED.of(group, node);
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (layers.isManaged(facts)) {
      even().ifPresent(steps::add);
      unmake().or(this::complete).ifPresent(steps::add);
    }
    steps.addAll(ofVolumes());
    return steps;
  }

  /** The repairs needed before the group's removal, which disposes of the rest. */
  List<Step> beforeRemoval() {
    List<Step> steps = new ArrayList<>();
    if (layers.isManaged(facts)) {
      even().ifPresent(steps::add);
    }
    steps.addAll(ofVolumes());
    return steps;
  }

  private List<Step> ofVolumes() {
    return layers.isUsable(facts)
        ? Stream.concat(tidy().stream(), finish().stream()).toList()
        : List.of();
  }

  private List<Step> finish() {
    return layers.volumes().stream()
        .flatMap(volume -> new CacheRepair(volume, layers, node, context, facts).step().stream())
        .map(
            step ->
                step.needs(NodeCondition.PACKAGES.on(node), FilterPlanner.set(node), evened())
                    .provides(repaired(layers.name(), node))
                    .build())
        .toList();
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers, context);
  }

  private Step.Builder step(String verb, String intent, String why) {
    return Step.layer(layers.name(), verb, node)
        .says(intent, why)
        .mark(PlanSymbol.CHANGE)
        .needs(NodeCondition.PACKAGES.on(node), FilterPlanner.set(node));
  }

  private Condition evened() {
    return evened(layers.name(), node);
  }

  /** The group's metadata is consistent on all its devices. */
  static Condition evened(LayerName group, NodeName node) {
    return LayerCondition.EVENED.of(group, node);
  }

  /** The newest metadata is the committed one; LVM itself rewrites it to all devices. */
  private Optional<Step> even() {
    boolean uneven =
        facts.complaints().stream()
            .anyMatch(
                complaint ->
                    complaint instanceof LvmWarning.Uneven(_, var group)
                        && group.equals(Optional.of(layers.name().text())));
    return uneven
        ? Optional.of(
            step(
                    "mend",
                    "Rewrite the metadata of " + layers.name() + " on all physical volumes",
                    "an interrupted change left the metadata inconsistent")
                .guard(guards().isOursThoughUneven())
                .runs(Command.exec("vgck", "--updatemetadata", "--", layers.name().text()))
                .check(guards().isOurs())
                .provides(evened(), repaired(layers.name(), node))
                .build())
        : Optional.empty();
  }

  /**
   * Whether the creation was interrupted before every device had metadata; those without would
   * never get any.
   */
  boolean isHalfMade() {
    List<Pv> members = facts.members(layers.name());
    return layers.isManaged(facts)
        && LvmPaths.started(layers.name()).isThere(facts.node())
        && facts.volumes(layers.name()).isEmpty()
        && facts.leftOf(layers.name()).isEmpty()
        && facts
            .group(layers.name())
            .filter(group -> group.missing() == 0)
            .filter(group -> group.metadataCopies() > 0 && group.metadataCopies() < members.size())
            .isPresent();
  }

  private Optional<Step> unmake() {
    if (!isHalfMade()) {
      return Optional.empty();
    }
    List<DevicePath> devices = context.devicesBelow(layers.group(), node);
    Step.Builder step =
        step(
                "unmake",
                "Remove the partially created volume group " + layers.name(),
                "its creation was interrupted")
            .effect(Effect.DESTRUCTIVE)
            .guard(guards().isOurs())
            .guard(guards().isBegun())
            .guard(guards().isEmpty());
    return Optional.of(
        step.runs(Command.exec("vgremove", "--", layers.name().text()))
            .check(guards().isAbsent())
            .check(guards().hasLabels(devices))
            .needs(evened())
            .provides(repaired(layers.name(), node))
            .build());
  }

  /** Removes the creation marker of a group that is complete. */
  private Optional<Step> complete() {
    // if devices are still to be added, the marker belongs to that step
    return LvmPaths.started(layers.name()).isThere(facts.node())
            && VgExtension.of(layers, node, context, facts).isEmpty()
        ? Optional.of(
            step(
                    "complete",
                    "Mark volume group " + layers.name() + " as created",
                    "its creation was interrupted just before completion")
                .guard(guards().isOurs())
                .runs(LvmPaths.started(layers.name()).end())
                .needs(evened())
                .provides(repaired(layers.name(), node))
                .build())
        : Optional.empty();
  }

  private Optional<Step> tidy() {
    PoolCreationMarker making = new PoolCreationMarker(layers.name());
    if (!making.isThere(facts.node())) {
      return Optional.empty();
    }
    List<Lv> left = facts.leftOf(layers.name()).stream().filter(layers::mayOwn).toList();
    Step.Builder step =
        left.isEmpty()
            ? step(
                "tidy",
                "Mark the pool in " + layers.name() + " as created",
                "its creation was interrupted just before completion")
            : step(
                    "tidy",
                    "Remove the leftovers of a pool: "
                        + left.stream().map(Lv::name).collect(Collectors.joining(", ")),
                    "creating the pool was interrupted")
                .effect(Effect.DESTRUCTIVE);
    step.guard(guards().isOurs());
    List<Command> commands = new ArrayList<>();
    for (Lv volume : left) {
      step.guard(guards().isLeft(volume, making)).check(guards().hasNo(volume.name()));
      if (volume.tags().isEmpty()) {
        // LVM gives the same kind of name to any volume that is created without one
        commands.add(LvmCommands.mustBeBlank(layers.name(), volume.name()));
      }
      commands.add(LvmCommands.removeVolume(layers.name(), volume.name()));
    }
    commands.add(making.end());
    return Optional.of(
        step.runs(commands).needs(evened()).provides(repaired(layers.name(), node)).build());
  }
}

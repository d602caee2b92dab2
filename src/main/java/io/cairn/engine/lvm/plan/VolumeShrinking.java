package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.Shrinking;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Layer;
import io.cairn.graph.Volume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shrinking of volumes and thin volumes that are larger than declared, on the node where their
 * group is active (lvreduce(8)), once their content is proved to fit. LVM cannot shrink a pool, and
 * a percentage never causes shrinking (decision 0017).
 */
public record VolumeShrinking(VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  /** The future size of a volume that will shrink; empty otherwise. */
  public static Optional<Size> sizeOf(Layer layer, NodeName node, Context context) {
    if (!canBeCut(layer)) {
      return Optional.empty();
    }
    return context
        .facts(node)
        .map(LvmFacts::of)
        .map(
            facts ->
                new VolumeShrinking(VgLayers.of(layer, context.cluster()), node, context, facts))
        .flatMap(shrinking -> shrinking.of(layer))
        .filter(Shrinking.Possible.class::isInstance)
        .flatMap(_ -> VolumeGrowth.declared(layer));
  }

  private static boolean canBeCut(Layer layer) {
    return layer instanceof Volume;
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers, context);
  }

  /** The volume, if it is larger than declared and active on the node. */
  private Optional<Lv> larger(Layer layer) {
    return VolumeGrowth.declared(layer)
        .flatMap(
            size ->
                facts
                    .volume(layers.name(), layer.name().text())
                    .filter(volume -> volume.size().compareTo(size) > 0))
        .filter(_ -> context.activeOn(layers.group()).contains(node));
  }

  /** Whether the volume can shrink; empty if it is not larger than declared. */
  public Optional<Shrinking> of(Layer layer) {
    return canBeCut(layer)
        ? larger(layer)
            .map(
                volume ->
                    obstacle(volume)
                        .<Shrinking>map(refused -> refused)
                        .orElseGet(() -> above(layer, VolumeGrowth.declared(layer).orElseThrow())))
        : Optional.empty();
  }

  private Optional<Shrinking.Refused> obstacle(Lv volume) {
    if (!volume.tags().contains(SnapshotTags.cluster(context.cluster().name()))) {
      return Optional.of(
          new Shrinking.Refused(
              "Cairn does not reduce a logical volume that it did not create.",
              "Declare the current size."));
    }
    if (!List.of("linear", "thin").contains(volume.type())) {
      return Optional.of(
          new Shrinking.Refused(
              "The volume is of type "
                  + volume.type()
                  + "; only linear and thin volumes can be reduced.",
              "Declare the current size. Or remove the cache from the file first and add it"
                  + " again afterwards, each time with 'cairn apply'."));
    }
    List<String> snapshots = facts.thickSnapshots(layers.name(), volume);
    return snapshots.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Shrinking.Refused(
                "LVM cannot reduce a volume that has snapshots: "
                    + String.join(", ", snapshots)
                    + ".",
                "Delete the snapshots, for example with 'cairn snapshot delete', or declare the"
                    + " current size."));
  }

  private Shrinking above(Layer layer, Size size) {
    List<Layer> above = context.above(layer, node);
    if (above.size() != 1) {
      return new Shrinking.Refused(
          "The file does not declare the contents of the volume, so Cairn cannot tell which"
              + " data would be lost.",
          "Declare the current size, or the layer on the volume.");
    }
    Layer upper = above.getFirst();
    return context.shrinking(upper, node, size);
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    Stream.<List<? extends Layer>>of(layers.volumes(), layers.thinVolumes())
        .flatMap(List::stream)
        .forEach(layer -> step(layer).ifPresent(steps::add));
    return List.copyOf(steps);
  }

  private Optional<Step> step(Layer layer) {
    return of(layer)
        .filter(Shrinking.Possible.class::isInstance)
        .map(Shrinking.Possible.class::cast)
        .map(possible -> step(layer, larger(layer).orElseThrow(), possible.proof()));
  }

  private Step step(Layer layer, Lv volume, Guard proof) {
    Size size = VolumeGrowth.declared(layer).orElseThrow();
    String name = volume.name();
    Layer upper = context.above(layer, node).getFirst();
    return Step.layer(layer.name(), "shrink", node)
        .says(
            "Reduce logical volume %s/%s from %s to %s"
                .formatted(
                    layers.name(), name, volume.size().beside(size), size.beside(volume.size())),
            "the file declares %s, and %s fits into that size by then"
                .formatted(layer.fixedSize().orElseThrow(), upper.name()))
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DESTRUCTIVE)
        .guard(guards().isOurs())
        .guard(guards().isOurs(name, volume.type()))
        .guard(guards().hasSize(name, volume.size()))
        .guard(guards().hasNoThickSnapshot(name))
        .guard(proof)
        .runs(LvmCommands.reduce(layers.name(), name, size))
        .check(guards().hasSize(name, size))
        .check(proof)
        .needs(Condition.active(layers.name(), node), FilterPlanner.set(node))
        .needs(VgRepair.repaired(layers.name(), node))
        .needs(Condition.shrunk(upper.name(), node))
        .provides(Condition.grown(layer.name(), node))
        .build();
  }
}

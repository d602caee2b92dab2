package io.cairn.engine.lvm.plan;

import io.cairn.contract.BlockConsumer;
import io.cairn.contract.Context;
import io.cairn.contract.OmittedUser;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.snapshot.SnapshotUnits;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.SnapshotVolume;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rename of volumes, thin pools and thin volumes of one group on one node (lvrename(8), which
 * works online). Everything that depends on the name is planned by its own planner, because the
 * facts are read as if the volume already had the new name (decision 0019).
 */
public record VolumeRenaming(VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  /** The rename steps; empty if nothing is renamed. */
  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    for (Layer layer : layers.all()) {
      facts
          .previousName(layers.name(), layer.name())
          .flatMap(
              was -> facts.volume(layers.name(), layer.name().text()).map(v -> step(layer, was, v)))
          .ifPresent(steps::add);
    }
    return List.copyOf(steps);
  }

  private Step step(Layer layer, LayerName was, Lv there) {
    LvmGuards guards = VgPlanner.guards(layers, context);
    String name = layer.name().text();
    Step.Builder step =
        Step.layer(layer.name(), "rename", node)
            .says(
                "Rename %s and its snapshots to %s".formatted(was, name),
                "the file declares 'was: " + was + "'")
            .mark(PlanSymbol.CHANGE)
            .guard(guards.isOurs())
            .guard(guards.isOurs(was.text(), there.type()))
            .guard(guards.hasNo(name))
            .runs(snapshots(was, layer.name()))
            .runs(Command.exec("lvrename", "--", layers.name().text(), was.text(), name))
            .runs(Command.SETTLE)
            .check(guards.isOurs(name, there.type()))
            .check(guards.hasNo(was.text()))
            .needs(FilterPlanner.set(node), VgRepair.evened(layers.name(), node))
            .needs(SnapshotUnits.ended(was, node))
            .provides(Condition.ready(layer.name(), node), Condition.active(layer.name(), node))
            .provides(VgRepair.repaired(layers.name(), node));
    for (Layer upper : context.above(layer, node)) {
      step.needs(
          Condition.stopped(upper.name(), node), Condition.canReleaseBacking(upper.name(), node));
    }
    return step.build();
  }

  /**
   * Renames the snapshots first: while the volume has its former name, a new plan repeats all of
   * this.
   */
  private Command snapshots(LayerName was, LayerName name) {
    return Command.script(
        Script.of(
                """
                LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_name,lv_tags -- @vg@ | while read -r each tags; do
                  case $each,$tags, in
                    @oldName@.*,@snapshotTag@,*) lvrename -- @vg@ "$each" "@newName@.${each#@oldName@.}" < /dev/null ;;
                  esac
                done""")
            .with("vg", layers.name().text())
            .withShell("oldName", was)
            .withShell("newName", name)
            .withShell("snapshotTag", SnapshotTags.TAG)
            .text());
  }

  /** The reason why a volume cannot be renamed; empty if it can be, or already is. */
  public Optional<Finding> obstacle(Layer layer, Lv there) {
    return facts
        .previousName(layers.name(), layer.name())
        .flatMap(
            was ->
                AttachedCache.of(there, facts)
                    .map(_ -> cached(was))
                    .or(() -> namedLike(was))
                    .or(() -> held(layer, was))
                    .or(() -> belowOmitted(layer)));
  }

  private Optional<Finding> belowOmitted(Layer layer) {
    return OmittedUser.of(layer, context)
        .filter(_ -> context.cluster().above(layer).isEmpty())
        .map(user -> user.refusal("The layer above would not find the renamed volume."));
  }

  private Optional<Finding> namedLike(LayerName was) {
    return SnapshotVolume.namedLike(was, layers, facts).stream()
        .findFirst()
        .map(
            other ->
                kept(was)
                    .saw("a logical volume " + other, "none whose name begins with '" + was + ".'")
                    .because(
                        "That volume's snapshots could be mistaken for those of "
                            + was
                            + ", and be renamed.",
                        "Rename or remove that volume first."));
  }

  private Finding cached(LayerName was) {
    return kept(was)
        .saw("a cache named after the volume", "none")
        .because(
            "LVM cannot rename an attached cache, and Cairn would not recognize the cache"
                + " under its old name.",
            "Declare the name "
                + was
                + " again, remove 'cache' from the file, and apply. Then rename the volume and add"
                + " 'cache' again.");
  }

  private Optional<Finding> held(Layer layer, LayerName was) {
    return context.above(layer, node).stream()
        .flatMap(
            upper ->
                context
                    .engines()
                    .of(upper, BlockConsumer.class)
                    .flatMap(engine -> engine.backingRenameObstacle(upper, node, context))
                    .stream())
        .findFirst()
        .map(
            why ->
                kept(was)
                    .saw(why, "both replicas available and in sync, and no other pending change")
                    .because(
                        "The layer above detaches from the volume briefly, and depends on the other"
                            + " replica meanwhile.",
                        "Resolve that first, if necessary with the name " + was + " in the file."));
  }

  private Finding kept(LayerName was) {
    return Finding.error(Code.LVM_CANNOT_RENAME).at(Location.on(node, layers.name() + "/" + was));
  }
}

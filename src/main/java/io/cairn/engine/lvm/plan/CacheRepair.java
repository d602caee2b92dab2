package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.CacheCommands;
import io.cairn.engine.lvm.command.CacheGuards;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/**
 * The cleanup after LVM was interrupted while it detached a clean cache.
 *
 * <p>LVM detaches in two commits (lib/metadata/cache_manip.c, {@code lv_cache_remove}). After the
 * first, the volume is linear again and has swapped places with its origin: a visible {@code
 * cachedlv_corig} of type cache is above the volume and has the pool. Nothing uses it, LVM never
 * activates it, and treats a volume of that type and suffix as pending deletion ({@code
 * LV_PENDING_DELETE}). The second commit removes it and the pool. A writecache leaves an empty
 * {@code cachedlv_wcorig} and the former cache volume.
 */
record CacheRepair(
    LogicalVolume volume, VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  /** The cleanup step; empty if there are no leftover volumes. */
  Optional<Step.Builder> step() {
    Optional<Lv> plain =
        named(volume.name().text())
            .filter(v -> v.tags().contains(SnapshotTags.cluster(context.cluster().name())))
            .filter(v -> AttachedCache.of(v, facts).isEmpty());
    return plain.flatMap(_ -> corig().or(this::wcorig));
  }

  private Optional<Lv> named(String name) {
    return facts.volume(layers.name(), name);
  }

  private Step.Builder finish(String left) {
    LvmGuards guards = VgPlanner.guards(layers, context);
    return Step.layer(volume.name(), "finish", node)
        .says("Remove the leftover cache volumes " + left, "detaching the cache was interrupted")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DESTRUCTIVE)
        .guard(guards.isOurs())
        .check(guards.isOurs(volume.name().text(), "linear"))
        .check(new CacheGuards(layers.name(), volume.name()).isGone());
  }

  private Optional<Step.Builder> corig() {
    String cache = AttachedCache.nameBeforeAttach(volume) + "_cpool";
    return named(volume.name() + "_corig")
        .filter(left -> left.type().equals("cache") && left.pool().equals(Optional.of(cache)))
        .map(
            left ->
                finish(left.name() + " and " + cache)
                    .guard(new CacheGuards(layers.name(), volume.name()).isLeft(left))
                    .runs(CacheCommands.finish(layers.name(), left.name())));
  }

  private Optional<Step.Builder> wcorig() {
    String cache = AttachedCache.nameBeforeAttach(volume) + "_cvol";
    return named(volume.name() + "_wcorig")
        .filter(left -> left.type().equals("error"))
        .map(
            left -> {
              LvmGuards guards = VgPlanner.guards(layers, context);
              Step.Builder step =
                  finish(left.name() + " and " + cache)
                      .guard(guards.isClosed(left.name()))
                      .runs(LvmCommands.removeVolume(layers.name(), left.name()));
              named(cache)
                  .ifPresent(
                      _ ->
                          step.guard(guards.isOurs(cache, "linear"))
                              .guard(guards.isClosed(cache))
                              .runs(LvmCommands.removeVolume(layers.name(), cache)));
              return step;
            });
  }
}

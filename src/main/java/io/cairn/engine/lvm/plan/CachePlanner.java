package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.CacheCommands;
import io.cairn.engine.lvm.command.CacheGuards;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.CacheGeometry;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.PoolCreationMarker;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cache;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.VgLayout.Part;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The planner for a volume's cache, which it changes online. Devices and size cannot change in
 * place, so the cache is detached and recreated.
 */
record CachePlanner(
    LogicalVolume volume, VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  /** The condition that all caches to be removed have released their extents. */
  static Condition freed(LayerName group, NodeName node) {
    return LayerCondition.FREED_OF_CACHES.of(group, node);
  }

  private Condition isDetached() {
    return LayerCondition.OLD_CACHE_DETACHED.of(volume.name(), node);
  }

  /** The steps that create, change and remove the cache. */
  List<Step> steps(Part part) {
    List<Step> steps = new ArrayList<>();
    if (isNotOurs()) {
      return steps;
    }
    Optional<AttachedCache> there = there().filter(AttachedCache::isOurs);
    List<String> differences =
        there.map(cache -> differences(cache.shape(), part)).orElse(List.of());
    loose(part).ifPresent(steps::add);
    if (detaches(part)) {
      steps.add(detach(there.orElseThrow(), String.join("; ", differences)));
    } else if (there.isPresent()) {
      change(there.get()).ifPresent(steps::add);
    }
    if (volume.cache().isPresent() && (isPlain() || detaches(part))) {
      steps.add(attach(volume.cache().get(), part));
    }
    return steps;
  }

  private Optional<Lv> observed() {
    return facts.volume(layers.name(), volume.name().text());
  }

  // the volume was not created by Cairn, which the checks report
  private boolean isNotOurs() {
    return observed()
        .filter(there -> !there.tags().contains(SnapshotTags.cluster(context.cluster().name())))
        .isPresent();
  }

  private boolean isPlain() {
    return observed().map(Lv::type).orElse("linear").equals("linear");
  }

  private Optional<AttachedCache> there() {
    return observed().flatMap(there -> AttachedCache.of(there, facts));
  }

  /** Whether the volume's current cache is to be detached. */
  boolean detaches(Part part) {
    return there()
        .filter(AttachedCache::isOurs)
        .filter(cache -> !cache.shape().isBroken())
        .filter(cache -> !differences(cache.shape(), part).isEmpty())
        .isPresent();
  }

  private List<String> differences(CacheGeometry shape, Part part) {
    return volume
        .cache()
        .map(cache -> shape.unlike(cache, part.cache(), place(cache), facts.node()))
        .map(all -> all.stream().map(what -> "the file declares " + what).toList())
        .orElse(List.of("the file declares no cache"));
  }

  private List<DevicePath> place(Cache cache) {
    return ExtentAllocation.place(Optional.of(cache.on()), node, context);
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers, context);
  }

  private CacheGuards cacheGuards() {
    return new CacheGuards(layers.name(), volume.name());
  }

  private CacheCommands commands() {
    return new CacheCommands(layers.name(), volume.name());
  }

  private Step.Builder step(String verb) {
    return Step.layer(volume.name(), verb, node)
        .guard(guards().isOurs())
        .needs(
            Condition.ready(layers.name(), node),
            Condition.active(layers.name(), node),
            VgPlanner.prepared(layers.name(), node),
            VgRepair.repaired(layers.name(), node),
            FilterPlanner.set(node));
  }

  private Step detach(AttachedCache there, String why) {
    Lv cached = there.volume();
    return step("uncache")
        .says(
            "Flush and detach the cache of " + volume.name() + ", " + there.shape().size(),
            why + "; " + toWriteBack(there))
        .mark(PlanSymbol.CHANGE)
        .guard(guards().isOurs(cached.name(), cached.type()))
        .guard(cacheGuards().isCachedIn(there))
        .runs(commands().detach(there.shape().kind()))
        .runs(Command.SETTLE)
        .check(guards().isMade(cached.name(), "linear", cached.size()))
        .check(cacheGuards().isGone())
        .provides(isDetached(), freed(layers.name(), node))
        .build();
  }

  private static String toWriteBack(AttachedCache there) {
    return there
        .dirty()
        .map(
            dirty ->
                dirty.equals(new Size(0))
                    ? "the cache has no dirty data"
                    : "the cache has " + dirty + " of dirty data")
        .orElse("the amount of dirty data is unknown");
  }

  /** Changes the mode, or ends cleaner mode. */
  private Optional<Step> change(AttachedCache there) {
    if (volume.cache().isEmpty() || there.shape().isBroken()) {
      return Optional.empty();
    }
    Cache cache = volume.cache().get();
    String word = cache.mode().name().toLowerCase(Locale.ROOT);
    Step.Builder step =
        step("recache")
            .mark(PlanSymbol.CHANGE)
            .guard(guards().isOurs(volume.name().text(), there.volume().type()))
            .guard(cacheGuards().isCachedIn(there));
    if (there.isOtherThan(cache.mode())) {
      return Optional.of(
          step.says(
                  "Change the cache mode of " + volume.name() + " to " + word,
                  "the current setting is " + there.inWords() + "; " + toWriteBack(there))
              .runs(commands().change(cache.mode()))
              .check(cacheGuards().hasMode(cache.mode()))
              .check(cacheGuards().isAtWork(cache.kind()))
              .build());
    }
    return there.isCleaning()
        ? Optional.of(
            step.says(
                    "Resume caching of " + volume.name(),
                    "an interrupted change left the cache in cleaner mode")
                .runs(commands().resume(cache.kind(), cache.mode()))
                .check(cacheGuards().isAtWork(cache.kind()))
                .build())
        : Optional.empty();
  }

  private Optional<CacheGeometry> unattached() {
    String name = AttachedCache.nameBeforeAttach(volume);
    return facts
        .volume(layers.name(), name)
        .map(
            loose ->
                CacheGeometry.of(
                    loose.type().equals("cache-pool")
                        ? Cache.Kind.DM_CACHE
                        : Cache.Kind.DM_WRITECACHE,
                    loose.group(),
                    name,
                    facts));
  }

  /** Removes an unusable cache that was created and not attached, or detached and not removed. */
  private Optional<Step> loose(Part part) {
    String name = AttachedCache.nameBeforeAttach(volume);
    return unattached()
        .filter(shape -> !differences(shape, part).isEmpty() || there().isPresent())
        .map(
            shape ->
                step("tidy")
                    .says(
                        "Remove the unattached cache volume " + name,
                        "creating or detaching the cache was interrupted")
                    .mark(PlanSymbol.CHANGE)
                    .effect(Effect.DESTRUCTIVE)
                    .guard(guards().isOurs(name, poolType(shape.kind())))
                    .guard(guards().isClosed(name))
                    .runs(LvmCommands.removeVolume(layers.name(), name))
                    .check(guards().hasNo(name))
                    .provides(isDetached(), freed(layers.name(), node))
                    .build());
  }

  private static String poolType(Cache.Kind kind) {
    return switch (kind) {
      case DM_CACHE -> "cache-pool";
      case DM_WRITECACHE -> "linear";
    };
  }

  private Step attach(Cache cache, Part part) {
    String name = AttachedCache.nameBeforeAttach(volume);
    List<DevicePath> on = place(cache);
    List<Command> commands = new ArrayList<>();
    Step.Builder step =
        step("cache")
            .says(
                "Attach a cache of "
                    + part.cache()
                    + (part.cacheMetadata().equals(Extents.NONE)
                        ? ""
                        : " with metadata of " + part.cacheMetadata())
                    + LvPlanner.where(on)
                    + " to "
                    + volume.name()
                    + ", "
                    + cache.mode().name().toLowerCase(Locale.ROOT),
                there().isEmpty() ? "the volume has no cache" : "the old cache is detached")
            .effect(Effect.DESTRUCTIVE)
            .provides(Condition.ready(volume.name(), node), Condition.active(volume.name(), node));
    if (unattached().filter(shape -> differences(shape, part).isEmpty()).isPresent()) {
      step.guard(guards().isOurs(name, poolType(cache.kind()))).guard(guards().isClosed(name));
    } else {
      step.guard(guards().hasNo(name));
      Command create =
          LvmCommands.createCache(
              layers.name(), volume, SnapshotTags.cluster(context.cluster().name()), part, on);
      commands.addAll(
          cache.kind() == Cache.Kind.DM_WRITECACHE
              ? List.of(create)
              : new PoolCreationMarker(layers.name()).around(name, create));
    }
    commands.addAll(LvmCommands.attachCache(layers.name(), volume, cache));
    return step.guard(guards().isOurs(volume.name().text(), "linear"))
        .runs(commands)
        .check(
            guards()
                .isOurs(
                    volume.name().text(),
                    cache.kind() == Cache.Kind.DM_CACHE ? "cache" : "writecache"))
        .needs(LvPlanner.created(volume.name(), node), isDetached())
        // the volume grows first, which is simple only while it is uncached
        .needs(freed(layers.name(), node), Condition.grown(volume.name(), node))
        .build();
  }
}

package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.contract.LayerState;
import io.cairn.contract.Shrinking;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.plan.VolumeGrowth;
import io.cairn.engine.lvm.plan.VolumeRenaming;
import io.cairn.engine.lvm.plan.VolumeShrinking;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.sizing.PoolExtensionPvs;
import io.cairn.engine.lvm.sizing.PoolUsageLog;
import io.cairn.engine.lvm.sizing.VgGrowthAdvice;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.RestoredCopy;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks of one declared and existing volume, pool or thin volume. */
public record LvRules(
    InVolumeGroup layer, VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  private String tag() {
    return SnapshotTags.cluster(context.cluster().name());
  }

  public List<Finding> findings() {
    Optional<Lv> there = facts.volume(layers.name(), layer.name().text());
    if (there.isEmpty()) {
      RestoredCopy copy = new RestoredCopy(layers.name(), layer.name());
      return copy.awaitsRename(facts) ? List.of(copy.interrupted(node)) : List.of();
    }
    Lv volume = there.get();
    List<Finding> findings = new ArrayList<>();
    List<Finding> cache = cache(volume);
    if (!volume.tags().contains(tag())
        && !context.isAdopting()
        && !context.isConverted(layer, node)) {
      findings.add(notOurs(volume));
    } else if (!types().contains(volume.type())) {
      findings.add(otherType(volume));
    } else {
      otherSize(volume).ifPresent(findings::add);
      findings.addAll(cache);
      new VolumeRenaming(layers, node, context, facts)
          .obstacle(layer, volume)
          .ifPresent(findings::add);
    }
    if (cache.isEmpty() && !volume.health().isEmpty() && !PoolRules.isFull(volume)) {
      findings.add(ill(volume));
    }
    if (layer instanceof LogicalVolume logical) {
      findings.addAll(new SnapshotRules(logical, layers, node, context, facts).findings());
    }
    if (layer instanceof ThinPool pool) {
      findings.addAll(
          new PoolRules(
                  pool,
                  layers,
                  node,
                  volume,
                  new PoolExtensionPvs(layers.name(), pool.name(), facts).free(),
                  new VolumeGrowth(layers, node, context, facts))
              .findings());
      PoolUsageLog.pace(pool, layers, volume, facts)
          .filter(pace -> pace.left().toDays() < 1)
          .map(this::fullSoon)
          .ifPresent(findings::add);
    }
    return findings;
  }

  /** The harmless deviations from the cluster file that Cairn does not correct. */
  List<Finding> kept() {
    return facts
        .volume(layers.name(), layer.name().text())
        .filter(volume -> volume.tags().contains(tag()) && types().contains(volume.type()))
        .map(volume -> new LvDriftRules(layer, volume, layers, node, context, facts).findings())
        .orElse(List.of());
  }

  private Finding fullSoon(LayerState.Pace pace) {
    return Finding.warning(Code.LVM_POOL_FULL_SOON)
        .at(Location.on(node, layers.name(), layer.name()))
        .saw(pace.sentence(), "free space for more than a day")
        .because(
            "When the pool is full, writes to all its volumes fail.",
            "Find the source of the writes, or extend the pool, for example: cairn grow "
                + layer.name()
                + " SIZE");
  }

  private List<Finding> cache(Lv volume) {
    return layer instanceof LogicalVolume logical
        ? new CacheRules(logical, layers, node, context, facts).findings(volume)
        : List.of();
  }

  private Finding notOurs(Lv volume) {
    return Finding.error(Code.LVM_FOREIGN_LV)
        .at(
            Location.on(
                node,
                layers.name()
                    + "/"
                    + facts.previousName(layers.name(), layer.name()).orElse(layer.name())))
        .saw(
            "a logical volume of that name, type " + volume.type(),
            "none, or one with the tag " + tag())
        .because(
            "Cairn does not change a logical volume that it did not create.",
            "Use another name in the file.");
  }

  /** The segment types that LVM reports for a volume that Cairn created for the layer. */
  private List<String> types() {
    return switch (layer) {
      case LogicalVolume _ -> List.of("linear", "striped", "cache", "writecache");
      case ThinPool _ -> List.of("thin-pool");
      case ThinVolume _ -> List.of("thin");
    };
  }

  private Finding otherType(Lv volume) {
    return Finding.error(Code.LVM_OTHER_TYPE)
        .at(Location.on(node, layers.name(), layer.name()))
        .saw(volume.type(), String.join(" or ", types()))
        .because(
            "The volume cannot be converted without losing its data.",
            "Declare the existing type.");
  }

  /** A smaller volume grows; a larger one is reduced if its content is proved to fit. */
  private Optional<Finding> otherSize(Lv volume) {
    if (layer instanceof ThinVolume thin
        && volume.size().compareTo(VolumeGrowth.declared(thin).orElseThrow()) < 0) {
      return tooMuchForItsPool(thin);
    }
    if (layer instanceof ThinPool) {
      // autoextend grows a pool beyond its declared size
      return Optional.empty();
    }
    if (VolumeGrowth.declared(layer).filter(size -> volume.size().compareTo(size) < 0).isPresent()
        && !snapshots(volume).isEmpty()) {
      return Optional.of(heldBySnapshots(volume));
    }
    return new VolumeShrinking(layers, node, context, facts)
        .of(layer)
        .flatMap(
            shrinking ->
                switch (shrinking) {
                  case Shrinking.Possible _ -> Optional.empty();
                  case Shrinking.Refused(var why, var correction) ->
                      Optional.of(tooLarge(volume, why, correction));
                });
  }

  private Finding tooLarge(Lv volume, String why, String correction) {
    return Finding.warning(Code.LVM_LV_LARGER)
        .at(Location.on(node, layers.name(), layer.name()))
        .saw(
            volume.size().toString(),
            VolumeGrowth.declared(layer).orElseThrow() + ", but the volume will not be reduced")
        .because(why, correction);
  }

  /** The thick snapshots of the volume, including those not taken by Cairn. */
  private List<String> snapshots(Lv volume) {
    return facts.thickSnapshots(layers.name(), volume);
  }

  // lib/metadata/lv_manip.c: "Snapshot origin volumes can be resized only while inactive"
  private Finding heldBySnapshots(Lv volume) {
    return Finding.error(Code.LVM_ORIGIN_CANNOT_GROW)
        .at(Location.on(node, layers.name(), layer.name()))
        .saw(
            volume.size() + ", with the snapshots " + String.join(", ", snapshots(volume)),
            "no snapshots, because the file declares " + layer.fixedSize().orElseThrow())
        .because(
            "LVM cannot extend a volume online while it has thick snapshots; thin snapshots"
                + " do not matter.",
            "Delete the snapshots, for example with 'cairn snapshot delete', or keep the"
                + " current size.");
  }

  /** A pool may be overcommitted, but no volume is extended beyond what the pool can ever hold. */
  private Optional<Finding> tooMuchForItsPool(ThinVolume volume) {
    ThinPool pool =
        layers.pools().stream()
            .filter(each -> layers.thinVolumes(each).contains(volume))
            .findFirst()
            .orElseThrow();
    return facts
        .volume(layers.name(), pool.name().text())
        .flatMap(
            there -> {
              Size most = most(pool, there);
              Size promised =
                  layers.thinVolumes(pool).stream()
                      .map(ThinVolume::size)
                      .reduce(new Size(0), (a, b) -> new Size(a.bytes() + b.bytes()));
              return promised.compareTo(most) <= 0
                  ? Optional.empty()
                  : Optional.of(beyond(pool, promised, most));
            });
  }

  /** The pool's current or declared size, plus the free space available to autoextend. */
  private Size most(ThinPool pool, Lv there) {
    long now =
        Math.max(there.size().bytes(), VolumeGrowth.declared(pool).map(Size::bytes).orElse(0L));
    long free =
        pool.autoExtend().isOn()
            ? ExtentAllocation.of(layers, node, context, facts)
                .map(allocation -> allocation.left().size().bytes())
                .orElse(0L)
            : 0;
    return new Size(now + free);
  }

  private Finding beyond(ThinPool pool, Size promised, Size most) {
    return Finding.error(Code.LVM_THIN_EXCEEDS_POOL)
        .at(Location.on(node, layers.name(), layer.name()))
        .saw(
            promised + " provisioned in total to the volumes of " + pool.name(),
            "at most " + most + ", the size of the pool plus the free space available to it")
        .because(
            "When the pool is full, writes to all its volumes fail.",
            (pool.autoExtend().isOn()
                    ? new VgGrowthAdvice(layers).advice(new Size(promised.bytes() - most.bytes()))
                    : "Declare 'autoextend' for " + pool.name() + ", or a larger size.")
                + "\nOr extend the volume by less.");
  }

  private Finding ill(Lv volume) {
    return Finding.error(Code.LVM_LV_UNHEALTHY)
        .at(Location.on(node, layers.name(), layer.name()))
        .saw(volume.health(), "an empty lv_health_status")
        .because(
            "LVM or the kernel reports the volume as damaged or full.",
            "See lvmthin(7), lvmraid(7):\n"
                + "  lvs --all --options lv_name,lv_attr,lv_health_status "
                + layers.name());
  }
}

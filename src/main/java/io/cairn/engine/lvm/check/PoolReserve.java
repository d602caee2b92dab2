package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.plan.VolumeGrowth;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.sizing.Overcommitment;
import io.cairn.engine.lvm.sizing.VgGrowthAdvice;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinPool;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check that overcommitted pools have free space to grow. Once everything declared exists, the
 * group must still hold one autoextend step of data and metadata for each pool.
 */
record PoolReserve(VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  /** Volumes that add up to the whole group should fit: LVM's overhead is less than this share. */
  private static final int HUNDREDTH = 100;

  List<Finding> findings() {
    // an allocation that does not fit has its own finding
    return context.activeOn(layers.group()).contains(node)
        ? ExtentAllocation.of(layers, node, context, facts).filter(ExtentAllocation::fits).stream()
            .flatMap(
                allocation ->
                    layers.pools().stream().flatMap(pool -> of(pool, allocation).stream()))
            .toList()
        : List.of();
  }

  private Optional<Finding> of(ThinPool pool, ExtentAllocation allocation) {
    Overcommitment sum = new Overcommitment(layers.thinVolumes(pool), size(pool, allocation));
    if (!sum.isThere()) {
      return Optional.empty();
    }
    if (!pool.autoExtend().isOn()) {
      // PoolRules reports on an existing pool
      return there(pool).isPresent() ? Optional.empty() : Optional.of(doesNotGrow(at(pool), sum));
    }
    Extents left = allocation.leftFor(pool, context);
    if (allocation.left().compareTo(steps(allocation)) < 0
        || left.compareTo(step(pool, allocation)) < 0) {
      // PoolRules reports a nearly full pool
      return there(pool).filter(PoolRules::isFilling).isPresent()
          ? Optional.empty()
          : Optional.of(cannotGrow(pool, sum, allocation));
    }
    Size most = new Size(sum.data().bytes() + left.size().bytes());
    return sum.seeming().bytes() > most.bytes() + most.bytes() / HUNDREDTH && isAnyNew(pool)
        ? Optional.of(beyond(pool, sum, most))
        : Optional.empty();
  }

  private Optional<Lv> there(Layer layer) {
    return facts.volume(layers.name(), layer.name().text());
  }

  /** The size of the pool after the plan. */
  private Size size(ThinPool pool, ExtentAllocation allocation) {
    Size there = there(pool).map(Lv::size).orElse(new Size(0));
    Size wanted =
        there(pool).isPresent()
            ? VolumeGrowth.declared(pool).orElse(there)
            : allocation.part(pool.name()).data().size();
    return wanted.compareTo(there) > 0 ? wanted : there;
  }

  /** The extents that one autoextend step of every overcommitted pool takes. */
  private Extents steps(ExtentAllocation allocation) {
    return layers.pools().stream()
        .filter(pool -> pool.autoExtend().isOn())
        .filter(
            pool -> new Overcommitment(layers.thinVolumes(pool), size(pool, allocation)).isThere())
        .map(pool -> step(pool, allocation))
        .reduce(Extents.NONE, Extents::plus);
  }

  private Extents step(ThinPool pool, ExtentAllocation allocation) {
    Size metadata =
        there(pool)
            .flatMap(Lv::metadata)
            .orElseGet(() -> allocation.part(pool.name()).metadata().size());
    return Stream.of(size(pool, allocation), metadata)
        .map(size -> Extents.holding(pool.autoExtend().by().of(size)))
        .reduce(Extents.NONE, Extents::plus);
  }

  private boolean isAnyNew(ThinPool pool) {
    return layers.thinVolumes(pool).stream().anyMatch(volume -> there(volume).isEmpty());
  }

  private Location at(ThinPool pool) {
    return Location.on(node, layers.name(), pool.name());
  }

  private static String inWords(Overcommitment sum) {
    return sum.inWords().orElseThrow();
  }

  static Finding doesNotGrow(Location place, Overcommitment sum) {
    return Finding.warning(Code.LVM_NO_AUTOEXTEND)
        .at(place)
        .saw(inWords(sum), "autoextend, or volumes that fit")
        .because(
            "The thin volumes can fill the pool; writes to all of them then fail.",
            "Declare 'autoextend', or smaller volumes.");
  }

  private String left(ThinPool pool, ExtentAllocation allocation) {
    Extents there = allocation.leftFor(pool, context);
    return "%s, leaving %s free%s"
        .formatted(
            allocation.sum(),
            allocation.left(),
            there.equals(allocation.left())
                ? ""
                : ", " + there + " of them on the devices allowed for the pool");
  }

  private String toGrow(ThinPool pool, ExtentAllocation allocation) {
    Extents own = step(pool, allocation);
    Extents all = steps(allocation);
    return "%s free: %s more data and metadata space for %s%s"
        .formatted(
            all,
            pool.autoExtend().by(),
            pool.name(),
            own.equals(all) ? "" : ", which is " + own + ", and the same for the other pools");
  }

  private String wayOut(ExtentAllocation allocation) {
    return "Declare smaller sizes in "
        + layers.name()
        + ". "
        + new VgGrowthAdvice(layers).advice(steps(allocation).without(allocation.left()).size());
  }

  private Finding cannotGrow(ThinPool pool, Overcommitment sum, ExtentAllocation allocation) {
    return Finding.warning(Code.LVM_NO_RESERVE)
        .at(at(pool))
        .saw(inWords(sum) + "; " + left(pool, allocation), toGrow(pool, allocation))
        .because(
            "The thin volumes can fill the pool, which could not be extended; writes to all"
                + " of them then fail.",
            wayOut(allocation));
  }

  private Finding beyond(ThinPool pool, Overcommitment sum, Size most) {
    return Finding.warning(Code.LVM_THINS_EXCEED_POOL)
        .at(at(pool))
        .saw(
            inWords(sum),
            "at most " + most + ", the size of the pool plus the free space available to it")
        .because(
            "When the pool is full, writes to all its volumes fail.",
            "Declare smaller volumes, or monitor the pool's usage ('cairn status'). "
                + new VgGrowthAdvice(layers)
                    .advice(new Size(sum.seeming().bytes() - most.bytes())));
  }
}

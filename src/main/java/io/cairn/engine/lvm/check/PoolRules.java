package io.cairn.engine.lvm.check;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.plan.VolumeGrowth;
import io.cairn.engine.lvm.sizing.Overcommitment;
import io.cairn.engine.lvm.sizing.PoolUsageLog;
import io.cairn.engine.lvm.sizing.VgGrowthAdvice;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.PoolAutoextend;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.ThinPool;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The checks of an existing thin pool: full, unable to grow, or not monitored.
 *
 * @param free the space available to autoextend; empty if unknown
 * @param growth the growth planned on the node
 */
public record PoolRules(
    ThinPool pool,
    VgLayers layers,
    NodeName node,
    Lv volume,
    Optional<Extents> free,
    VolumeGrowth growth) {

  private static final Size GIBIBYTE = Size.mebibytes(1024);

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    volume.fill().data().filter(p -> p >= 100).ifPresent(_ -> findings.add(full("data")));
    volume.fill().metadata().filter(p -> p >= 100).ifPresent(_ -> findings.add(full("metadata")));
    if (findings.isEmpty() && isFilling()) {
      findings.add(canGrow() ? filling() : stuck());
    }
    if (pool.autoExtend().isOn() && volume.monitoring() == Lv.Monitoring.NOT_WATCHED) {
      findings.add(unwatched());
    }
    Overcommitment sum = new Overcommitment(layers.thinVolumes(pool), volume.size());
    if (!pool.autoExtend().isOn() && sum.isThere()) {
      findings.add(PoolReserve.doesNotGrow(place(), sum));
    }
    return findings;
  }

  private Location place() {
    return Location.on(node, layers.name(), pool.name());
  }

  private boolean isFilling() {
    return isFilling(volume);
  }

  /** Whether data or metadata usage has reached the warning level. */
  static boolean isFilling(Lv volume) {
    return volume.fill().data().filter(p -> p >= PoolUsageLog.WARNING_PERCENT).isPresent()
        || volume.fill().metadata().filter(p -> p >= PoolUsageLog.WARNING_PERCENT).isPresent();
  }

  /** Whether there is free space for one more autoextend step. */
  private boolean canGrow() {
    return pool.autoExtend().isOn()
        && volume.monitoring() == Lv.Monitoring.WATCHED
        && free.filter(extents -> extents.size().compareTo(step()) >= 0).isPresent();
  }

  /** The size of one autoextend step. */
  private Size step() {
    return new PoolAutoextend(pool, volume).step();
  }

  private Size left() {
    return free.map(Extents::size).orElse(new Size(0));
  }

  /** The space that the group lacks for one more autoextend step. */
  private Size lacking() {
    return new Size(Math.max(0, step().bytes() - left().bytes()));
  }

  private String fill() {
    return "data "
        + percent(volume.fill().data())
        + ", metadata "
        + percent(volume.fill().metadata());
  }

  public static String percent(Optional<Double> value) {
    return value.map(p -> "%d %%".formatted((long) Math.ceil(p))).orElse("unknown");
  }

  /**
   * Whether data or metadata is full. LVM's health status out_of_data or out_of_metadata then adds
   * no information.
   */
  static boolean isFull(Lv volume) {
    return Stream.of(volume.fill().data(), volume.fill().metadata())
        .anyMatch(fill -> fill.filter(p -> p >= 100).isPresent());
  }

  /** Only a warning if the plan extends the pool, because an error would block that plan. */
  private Finding full(String what) {
    Finding finding =
        growth.extendsPool(pool)
            ? Finding.warning(Code.LVM_POOL_FULL)
            : Finding.error(Code.LVM_POOL_FULL);
    return finding
        .at(place())
        .saw(
            fill() + free.map(extents -> "; " + extents + " free").orElse(""),
            "free space for " + what)
        .because(
            "Writes to all thin volumes of the pool fail, which damages their file systems.",
            wayOut());
  }

  private String wayOut() {
    if (growth.extendsPool(pool)) {
      return "The plan extends the pool.";
    }
    if (spareable().bytes() == 0) {
      return layers.name()
          + " has no free space for the pool. "
          + new VgGrowthAdvice(layers).advice(lacking());
    }
    return "Extend the pool now:\n  cairn grow " + pool.name() + " +" + oneStep();
  }

  /** One GiB, or the free space if that is less. */
  private String oneStep() {
    return spareable().compareTo(GIBIBYTE) >= 0 ? "1G" : (spareable().bytes() >> 20) + "M";
  }

  /** The space left for data after the metadata and its spare each get one more extent. */
  private Size spareable() {
    return new Size(Math.max(0, left().bytes() - 2 * Extents.SIZE.bytes()));
  }

  private Finding stuck() {
    return Finding.warning(Code.LVM_POOL_CANNOT_EXTEND)
        .at(place())
        .saw(
            fill() + "; " + free.map(extents -> extents + " free").orElse("free space unknown"),
            "free space to extend the pool")
        .because("When the pool is full, writes to all its volumes fail.", wayOn());
  }

  private String wayOn() {
    if (!pool.autoExtend().isOn()) {
      return "Declare 'autoextend' for the pool and apply, or delete unneeded data.";
    }
    return lacking().bytes() == 0
        ? "Enable monitoring, which autoextend requires:\n  cairn apply"
        : "The next extension needs "
            + step()
            + ". "
            + new VgGrowthAdvice(layers).advice(lacking());
  }

  private Finding filling() {
    return Finding.warning(Code.LVM_POOL_NEARLY_FULL)
        .at(place())
        .saw(fill(), "less than " + PoolUsageLog.WARNING_PERCENT + " %")
        .because(
            "The pool is extended automatically as long as the volume group has free space.",
            "Check the free space:\n  vgs " + layers.name());
  }

  private Finding unwatched() {
    return Finding.warning(Code.LVM_POOL_NOT_MONITORED)
        .at(place())
        .saw("not monitored", "monitored by dmeventd")
        .because(
            "The pool is not extended automatically, and there is no warning as it fills.",
            "Apply, or:\n  lvchange --monitor y " + layers.name() + "/" + pool.name());
  }
}

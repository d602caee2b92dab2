package io.cairn.engine.lvm.state;

import io.cairn.graph.ThinPool;
import io.cairn.graph.unit.Size;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The autoextend threshold and step of a pool (lvm.conf(5), {@code thin_pool_autoextend_*}).
 * dmeventd(8) extends the pool. After failures for lack of free space it backs off, up to 43
 * minutes between attempts (dmeventd_thin.c, MAX_FAILS).
 */
public record PoolAutoextend(ThinPool pool, Lv volume) {

  /** The usage of data or metadata, whichever is higher, in percent. */
  private double fill() {
    return Stream.of(volume.fill().data(), volume.fill().metadata())
        .flatMap(Optional::stream)
        .mapToDouble(Double::doubleValue)
        .max()
        .orElse(0);
  }

  /** Whether the usage is over the threshold. */
  public boolean isDue() {
    return pool.autoExtend().isOn() && fill() > pool.autoExtend().at().value();
  }

  /** The size of one step: as declared, or more if the pool would stay over the threshold. */
  public Size step() {
    double data = volume.fill().data().orElse(0.0);
    long toGetBelow = (long) Math.ceil(data * 100 / pool.autoExtend().at().value()) - 100;
    long percent = Math.max(pool.autoExtend().by().value(), toGetBelow);
    return new Size(volume.size().bytes() / 100 * percent);
  }
}

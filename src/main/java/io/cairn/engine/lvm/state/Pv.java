package io.cairn.engine.lvm.state;

import io.cairn.graph.unit.Size;
import java.util.Optional;

/**
 * A physical volume as pvs(8) shows it.
 *
 * @param path LVM's name for the device; {@code [unknown]} if it is missing
 * @param group its volume group
 * @param device the device's size
 * @param extents the total, of which {@code free} are unallocated
 */
public record Pv(
    String path,
    String uuid,
    Optional<String> group,
    Size device,
    long extents,
    long free,
    Presence presence,
    Use use,
    Optional<Size> start) {
  /** The presence of the device. */
  public enum Presence {
    ONCE,
    /** The same physical volume is also seen on another device. */
    DUPLICATE,
    MISSING
  }

  /** The in-use flag of the label, known even if the group cannot be read. */
  enum Use {
    IN_A_GROUP,
    IN_NO_GROUP
  }
}

package io.cairn.engine.drbd.state;

import io.cairn.contract.Context;
import io.cairn.graph.Drbd;
import io.cairn.graph.unit.Size;
import java.util.Optional;

/** A backing disk that is too large to be read in a survey, or resynced within minutes. */
public record LargeDisk(Size size) {
  /** The size of the largest disk that is not large. */
  public static final Size LIMIT = Size.mebibytes(16 * 1024);

  /** The resource's smallest disk, if that is large once the declared sizes are applied. */
  public static Optional<LargeDisk> of(Drbd resource, Context context) {
    return context.cluster().nodesOf(resource).stream()
        .flatMap(node -> context.sizeGrown(context.cluster().below(resource, node), node).stream())
        .min(Size::compareTo)
        .filter(size -> size.compareTo(LIMIT) > 0)
        .map(LargeDisk::new);
  }

  /** The time for the whole disk at that many KiB per second, as in {@code 11 h}. */
  public String duration(long kibibytes) {
    double minutes = size.bytes() / 1024.0 / kibibytes / 60;
    if (minutes < 120) {
      return Math.max(1, Math.round(minutes)) + " min";
    }
    return minutes < 72 * 60
        ? Math.round(minutes / 60) + " h"
        : Math.round(minutes / 60 / 24) + " days";
  }
}

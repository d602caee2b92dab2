package io.cairn.proposal;

import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;

/** The comments with which a proposed file offers rehearsals, and the space that they need. */
final class RehearsalOffer {
  static final String KEY = "rehearse: { every: daily }";

  /** The share of a volume group that leaves room for a snapshot of its volume. */
  static final int PERCENT = 80;

  private RehearsalOffer() {}

  /** The free space that a rehearsal requires beside a thick volume; see rehearsal.sh. */
  static Size room(Size volume) {
    return Extents.holding(new Size(volume.bytes() / 5)).size();
  }

  static Size withRoom(Size volume) {
    return new Size(volume.bytes() + room(volume).bytes());
  }

  static void describe(LayerLines layers) {
    layers.comment(
        "With `" + KEY + "` in a service, the standby starts a copy on a snapshot each night.");
    layers.comment("That shows whether it could take over. Writes are slower for those minutes.");
  }

  /** For {@code protect}, whose first apply takes no further features. */
  static void describeForLater(LayerLines layers, Size volume, boolean hasRoom) {
    describe(layers);
    layers.comment(
        "Add it after the first apply. It needs %s free in each volume group, %s."
            .formatted(room(volume), hasRoom ? "which is left" : "so extend them first"));
  }
}

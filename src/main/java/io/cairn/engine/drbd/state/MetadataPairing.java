package io.cairn.engine.drbd.state;

import java.util.Locale;
import java.util.stream.Stream;

/** The content of an external metadata device, in the words of metadata-state.sh. */
public enum MetadataPairing {
  ABSENT,
  /** It, or the backing disk, gives an I/O error. */
  UNREADABLE,
  BLANK,
  /** Anything that the node has not recorded as this resource's metadata. */
  FOREIGN,
  /**
   * This resource's metadata, beside another disk, a blank one or none. It counts as no metadata.
   */
  ORPHANED,
  /** The backing disk was mounted or written to without DRBD. It counts as no metadata. */
  BYPASSED,
  /** The metadata of the backing disk. */
  PAIRED;

  static MetadataPairing parse(String word) {
    return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst().orElse(UNREADABLE);
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the device holds something that was written for this resource. */
  public boolean isOwn() {
    return this == ORPHANED || this == BYPASSED || this == PAIRED;
  }
}

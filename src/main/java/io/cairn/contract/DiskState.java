package io.cairn.contract;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a DRBD replica's disk (User's Guide 8.4, "Disk states"). As text it is DRBD's own
 * word (drbd_strings.c, {@code drbd_disk_s_names}). DRBD 9 adds Detaching.
 */
public enum DiskState {
  DISKLESS("Diskless"),
  ATTACHING("Attaching"),
  FAILED("Failed"),
  NEGOTIATING("Negotiating"),
  INCONSISTENT("Inconsistent"),
  OUTDATED("Outdated"),
  UNKNOWN("DUnknown"),
  CONSISTENT("Consistent"),
  UP_TO_DATE("UpToDate");

  private final String word;

  DiskState(String word) {
    this.word = word;
  }

  /** The state of that name; {@link #UNKNOWN} for any other word. */
  public static DiskState of(String word) {
    return named(word).orElse(UNKNOWN);
  }

  /** The state of that name, if DRBD 8.4 has one. */
  public static Optional<DiskState> named(String word) {
    return Stream.of(values()).filter(state -> state.word.equals(word)).findFirst();
  }

  /** Whether the replica has lost its backing disk. */
  public boolean isDetached() {
    return this == DISKLESS || this == FAILED;
  }

  @Override
  public String toString() {
    return word;
  }
}

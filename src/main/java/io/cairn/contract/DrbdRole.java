package io.cairn.contract;

import java.util.stream.Stream;

/**
 * The role of a DRBD resource on a node. Its text is DRBD's own name for the role, the same in 8.4
 * and 9 (drbd_strings.c).
 */
public enum DrbdRole {
  PRIMARY("Primary"),
  SECONDARY("Secondary"),
  UNKNOWN("Unknown");

  private final String word;

  DrbdRole(String word) {
    this.word = word;
  }

  /** The role of that name; {@link #UNKNOWN} for any other word. */
  public static DrbdRole of(String word) {
    return Stream.of(values()).filter(role -> role.word.equals(word)).findFirst().orElse(UNKNOWN);
  }

  @Override
  public String toString() {
    return word;
  }
}

package io.cairn.engine.drbd.state;

import java.util.stream.Stream;

/** The role of a DRBD resource on a node. Its text is DRBD's own name for the role. */
public enum Role {
  PRIMARY("Primary"),
  SECONDARY("Secondary"),
  UNKNOWN("Unknown");

  private final String word;

  Role(String word) {
    this.word = word;
  }

  /** The role of that name; {@link #UNKNOWN} for any other word. */
  static Role of(String word) {
    return Stream.of(values()).filter(role -> role.word.equals(word)).findFirst().orElse(UNKNOWN);
  }

  @Override
  public String toString() {
    return word;
  }
}

package io.cairn.contract;

/**
 * The role of a layer on one node.
 *
 * @param word one or two words: {@code primary}, {@code mounted}, {@code running}, {@code standby}
 * @param isInUse whether the layer is active there, healthy or not
 */
public record Activity(String word, boolean isInUse) {
  /** The role could not be determined. */
  public static final Activity UNKNOWN = idle("unknown");

  /** The layer does not exist. */
  public static final Activity ABSENT = idle("absent");

  /** The layer exists, and could become active. */
  public static final Activity STANDBY = idle("standby");

  /** An active role with that name. */
  public static Activity inUse(String word) {
    return new Activity(word, true);
  }

  /** An inactive role with that name. */
  public static Activity idle(String word) {
    return new Activity(word, false);
  }
}

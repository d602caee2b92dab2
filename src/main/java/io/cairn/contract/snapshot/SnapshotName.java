package io.cairn.contract.snapshot;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a snapshot. It becomes a directory name or the end of a volume name, so it must not
 * be able to refer to anything else.
 */
public record SnapshotName(String text) implements Comparable<SnapshotName> {
  /** The naming rule, for messages. */
  public static final String RULE = "a letter or digit, then letters, digits, _ . or -, at most 64";

  private static final String SCHEDULED = "every-";

  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

  /** Rejects an invalid name; check with {@link #isValid} first. */
  public SnapshotName {
    if (!isValid(text)) {
      throw new IllegalArgumentException("'" + text + "' is not a snapshot name: " + RULE);
    }
  }

  /** Whether the text follows {@link #RULE}. */
  public static boolean isValid(String text) {
    return VALID.matcher(text).matches();
  }

  /**
   * Whether the name has the prefix of scheduled snapshots, as in {@code
   * every-1h-20261127T090000Z}; a manual snapshot needs another name.
   */
  public boolean isOfSchedule() {
    return text.startsWith(SCHEDULED);
  }

  /** The period of the snapshot's schedule, as in {@code 1h}; empty for a manual snapshot. */
  public Optional<String> schedule() {
    return isOfSchedule() ? Optional.of(text.split("-", -1)[1]) : Optional.empty();
  }

  /**
   * Whether that node has taken the snapshot of its own DRBD replica, by a schedule: {@code
   * every-1h-node1-20261127T090000Z}.
   */
  public boolean isOfReplicaOn(NodeName node) {
    return text.matches(SCHEDULED + "[^-]+-" + Pattern.quote(node.text()) + "-[0-9]{8}T[0-9]{6}Z");
  }

  /** The name prefix of one schedule; the time follows, in UTC. */
  public static String prefixOf(SnapshotSchedule.Period period) {
    return SCHEDULED + period + "-";
  }

  @Override
  public int compareTo(SnapshotName other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}

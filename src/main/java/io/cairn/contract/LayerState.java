package io.cairn.contract;

import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.unit.Plural;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Printable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The state of one layer on one node.
 *
 * @param activity its role there
 * @param detail further information, as in {@code UpToDate/UpToDate, connected}
 * @param fill its space usage, where that applies
 * @param findings its problems
 * @param sync a resync or verification in progress
 * @param replica for a DRBD resource that is up
 */
public record LayerState(
    LayerName layer,
    NodeName node,
    Health health,
    Activity activity,
    String detail,
    Optional<Fill> fill,
    List<Finding> findings,
    Optional<Sync> sync,
    Optional<Replica> replica) {
  public LayerState {
    detail = IpAddress.shortenedIn(Printable.text(detail));
    findings = List.copyOf(findings);
  }

  /** A state without a resync in progress. */
  public LayerState(
      LayerName layer,
      NodeName node,
      Health health,
      Activity activity,
      String detail,
      Optional<Fill> fill,
      List<Finding> findings) {
    this(layer, node, health, activity, detail, fill, findings, Optional.empty(), Optional.empty());
  }

  /** Whether the layer is active on that node, healthy or not. */
  public boolean isInUse() {
    return activity.isInUse();
  }

  /** The layer's role in one or two words. */
  public String role() {
    return activity.word();
  }

  /** The same state with a resync or verification in progress. */
  public LayerState with(Sync sync) {
    return new LayerState(
        layer, node, health, activity, detail, fill, findings, Optional.of(sync), replica);
  }

  /**
   * A resync or verification in progress.
   *
   * @param what completes the sentence "r0 is ...", as in {@code resyncing to node2}
   * @param percent the progress, 0 to 100, rounded down: an unfinished one never shows as 100
   * @param rate bytes per second, if known
   * @param left the remaining time at that rate, if known
   */
  public record Sync(String what, int percent, Optional<Size> rate, Optional<Duration> left) {}

  /**
   * Space usage.
   *
   * @param pace the forecast of when it will be full, if usage grows at a known rate
   */
  public record Fill(Size used, Size total, Optional<Pace> pace) {
    /** Space usage without a forecast. */
    public Fill(Size used, Size total) {
      this(used, total, Optional.empty());
    }

    /** 0 to 100, rounded up, so that a full device never shows as 99. */
    public int percent() {
      return total.bytes() == 0 ? 0 : (int) Math.ceilDiv(used.bytes() * 100, total.bytes());
    }
  }

  /**
   * The growth rate of space usage.
   *
   * @param what the space that fills first, as in {@code metadata}
   * @param left the time until that space is full at the current rate
   * @param measured the period over which the rate was measured: an hour or a day
   */
  public record Pace(String what, Duration left, Duration measured) {
    /** As in {@code data full in 9 days}; deliberately coarse, since it is a forecast. */
    public String words() {
      return what + " full in " + about();
    }

    /** As in {@code data full in 9 days at the rate of the last day}. */
    public String sentence() {
      return words() + " at the rate of the last " + (measured.toHours() > 1 ? "day" : "hour");
    }

    private String about() {
      if (left.toHours() < 2) {
        return Plural.of(left.toMinutes(), "minute");
      }
      return left.toDays() < 2
          ? Plural.of(left.toHours(), "hour")
          : Plural.of(left.toDays(), "day");
    }
  }

  /**
   * The replica of a DRBD resource on one node.
   *
   * @param isConnected whether it has a connection to its peer; without one, a disk that is
   *     UpToDate may still lack the peer's latest writes
   * @param lag on the primary of a stacked resource
   */
  public record Replica(DiskState disk, boolean isConnected, Optional<Lag> lag) {}

  /**
   * How far the peer is behind. An empty figure is unknown.
   *
   * @param isReplicating whether the peer is consistent, and lacks only writes in flight
   * @param age that of the oldest write in flight, or else the time since the peer was up to date
   */
  public record Lag(
      NodeName peer, boolean isReplicating, Optional<Size> size, Optional<Duration> age) {
    /** As in {@code dr is behind by 12 MiB and 40 s}. */
    public String words() {
      return "%s is behind by %s and %s"
          .formatted(
              peer,
              size.map(Size::toString).orElse("an unknown amount"),
              age.map(time -> time.toSeconds() + " s").orElse("an unknown time"));
    }
  }

  /** How far this node's peer is behind, where that is measured. */
  public Optional<Lag> lag() {
    return replica.flatMap(Replica::lag);
  }
}

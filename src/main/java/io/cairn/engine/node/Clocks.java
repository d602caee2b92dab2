package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The offsets of the nodes' clocks from this computer's, and the adjustments that synchronize them.
 *
 * @param right the offset of the target time: that of the nodes which follow a real time source,
 *     or, if none does, the median of all clocks including this computer's
 * @param isAnyWrong whether some clock is far from that time, and chrony is not correcting it
 */
record Clocks(Map<NodeName, Clock> all, Duration right, boolean isAnyWrong) {
  // chrony steps a clock at startup if the offset is larger than this (Debian's makestep 1 3)
  static final Duration NOTICEABLE = Duration.ofSeconds(1);
  // a survey sees a clock late by the transit time, on a loaded machine by seconds; up to this
  // offset chrony slews the clock within minutes
  static final Duration TOO_MUCH = Duration.ofSeconds(10);

  Clocks {
    all = Map.copyOf(all);
  }

  /** The clock of one node. */
  record Clock(Duration ahead, TimeFacts time) {
    /** The offset that chrony still has to slew forwards; zero if chrony does not run. */
    Duration correction() {
      return time.tracking()
          .filter(_ -> time.isActive("chrony"))
          .map(TimeFacts.Tracking::correction)
          .orElse(Duration.ZERO);
    }

    /** The time that chrony believes to be right. */
    Duration believed() {
      return ahead.plus(correction());
    }

    boolean followsRealSource() {
      return time.isActive("chrony")
          && time.tracking().filter(TimeFacts.Tracking::isFromOutside).isPresent();
    }
  }

  /** The adjustment that a clock needs. */
  sealed interface Adjustment {
    /** The size of the jump; negative for backwards. */
    Duration jump();

    /** A step by chrony, which knows the right time. */
    record Step(Duration jump) implements Adjustment {}

    /** A shift by Cairn, since nothing on the node knows the right time. */
    record Shift(Duration jump) implements Adjustment {}

    /**
     * A restart of chrony: the clock is right, but chrony may slew it away because it has measured
     * a wrong clock.
     */
    record Renew() implements Adjustment {
      @Override
      public Duration jump() {
        return Duration.ZERO;
      }
    }
  }

  static Clocks of(Context context) {
    return context.derived().of(Clocks.class, "", () -> read(context));
  }

  private static Clocks read(Context context) {
    Map<NodeName, Clock> all = new LinkedHashMap<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .ifPresent(
              facts -> all.put(node, new Clock(facts.system().ahead(), TimeFacts.read(facts))));
    }
    List<Duration> known =
        new ArrayList<>(
            all.values().stream().filter(Clock::followsRealSource).map(Clock::believed).toList());
    if (known.isEmpty()) {
      all.values().forEach(clock -> known.add(clock.ahead()));
      known.add(Duration.ZERO);
    }
    known.sort(null);
    Duration right = known.get(known.size() / 2);
    return new Clocks(all, right, all.values().stream().anyMatch(clock -> isWrong(clock, right)));
  }

  /** The adjustment for that node's clock, if it is noticeably off. */
  Optional<Adjustment> adjustment(NodeName node) {
    Clock clock = all.get(node);
    if (clock == null || (all.size() < 2 && !clock.followsRealSource())) {
      return Optional.empty();
    }
    boolean turning = clock.correction().abs().compareTo(NOTICEABLE) > 0;
    boolean believesRight = !isFar(clock.believed(), right);
    if (turning && (believesRight || clock.followsRealSource())) {
      return Optional.of(new Adjustment.Step(clock.correction()));
    }
    if (isWrong(clock, right)) {
      return Optional.of(new Adjustment.Shift(right.minus(clock.ahead())));
    }
    boolean misled = clock.time().isActive("chrony") && !clock.followsRealSource() && isAnyWrong;
    return turning || misled ? Optional.of(new Adjustment.Renew()) : Optional.empty();
  }

  /** Whether the clock is far from the others, and chrony is not correcting it. */
  private static boolean isWrong(Clock clock, Duration right) {
    return isFar(clock.ahead(), right)
        && isFar(clock.believed(), right)
        && !clock.followsRealSource();
  }

  private static boolean isFar(Duration ahead, Duration right) {
    return ahead.minus(right).abs().compareTo(TOO_MUCH) > 0;
  }
}

package io.cairn.provider.lab.ethernet;

import io.cairn.provider.lab.local.LabFailure;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The state of the link between two nodes. */
public sealed interface LinkState {
  /** A link that passes all frames. */
  record Up() implements LinkState {
    @Override
    public String words() {
      return "up";
    }
  }

  /** A link that drops all frames. */
  record Cut() implements LinkState {
    @Override
    public String words() {
      return "cut";
    }
  }

  /**
   * A link with delay, loss and limited bandwidth, like a WAN link.
   *
   * @param delay the one-way delay, at most 10 s; it counts twice in a round trip
   * @param loss in percent, per direction; below 100
   * @param rate in Mbit/s, per direction, for all networks together; empty if unlimited
   */
  record Slow(Duration delay, double loss, OptionalInt rate) implements LinkState {
    private static final Duration MOST = Duration.ofSeconds(10);
    private static final Pattern WORDS =
        Pattern.compile("delay (\\d+)(?: loss (\\d+(?:\\.\\d+)?))?(?: rate (\\d+))?");

    /** Rejects values that are out of range. */
    public Slow {
      if (delay.isNegative() || delay.compareTo(MOST) > 0) {
        throw new LabFailure("A delay is between 0 and 10000 ms, not " + delay.toMillis() + " ms.");
      }
      if (!(loss >= 0 && loss < 100)) {
        throw new LabFailure(
            "A loss is from 0 to below 100 percent, not " + loss + ". To lose all: link cut");
      }
      if (rate.isPresent() && (rate.getAsInt() < 1 || rate.getAsInt() > 100_000)) {
        throw new LabFailure(
            "A rate is between 1 and 100000 Mbit/s, not " + rate.getAsInt() + " Mbit/s.");
      }
    }

    @Override
    public String words() {
      // a loss of 0.1 must not become 1.0E-1 or 0,1
      return "delay "
          + delay.toMillis()
          + (loss == 0
              ? ""
              : " loss " + BigDecimal.valueOf(loss).stripTrailingZeros().toPlainString())
          + (rate.isPresent() ? " rate " + rate.getAsInt() : "");
    }

    private static Slow parse(Matcher words) {
      return new Slow(
          Duration.ofMillis(Long.parseLong(words.group(1))),
          words.group(2) == null ? 0 : Double.parseDouble(words.group(2)),
          words.group(3) == null
              ? OptionalInt.empty()
              : OptionalInt.of(Integer.parseInt(words.group(3))));
    }
  }

  /** The state in the switch's control protocol, as in {@code delay 50 loss 0.5 rate 10}. */
  String words();

  /** Parses {@link #words}. */
  static LinkState parse(String words) {
    Matcher slow = Slow.WORDS.matcher(words);
    if (slow.matches()) {
      return Slow.parse(slow);
    }
    return switch (words) {
      case "up" -> new Up();
      case "cut" -> new Cut();
      default ->
          throw new LabFailure(
              "The switch knows no link state '" + words + "'. This is a bug in the lab.");
    };
  }
}

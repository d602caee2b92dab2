package io.cairn.graph.unit;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A size in bytes. In text it is binary and carries a unit: {@code 10G} is 10 GiB, as are {@code 10
 * GiB}, {@code 10Gi} and {@code 10g}. {@code 10GB} is refused, because it can mean a power of 1000.
 */
public record Size(long bytes) implements Comparable<Size> {
  /** The syntax that {@link #parse} accepts, for messages. */
  public static final String RULE =
      "a number with a binary unit, K, M, G or T, as in 10G (= 10 GiB)";

  private static final String UNITS = "BKMGTP";
  private static final Pattern TEXT =
      Pattern.compile("(\\d{1,15}(?:\\.\\d{1,6})?) ?([KMGTP])(?:iB?)?", Pattern.CASE_INSENSITIVE);

  /** Refuses a negative size. */
  public Size {
    if (bytes < 0) {
      throw new IllegalArgumentException("a size cannot be negative: " + bytes);
    }
  }

  /** Parses {@link #RULE}; empty for anything else, including a number without a unit. */
  public static Optional<Size> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    BigDecimal factor =
        BigDecimal.valueOf(1L << (10 * UNITS.indexOf(matcher.group(2).toUpperCase(Locale.ROOT))));
    BigDecimal bytes = new BigDecimal(matcher.group(1)).multiply(factor);
    if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      return Optional.empty();
    }
    return Optional.of(new Size(bytes.setScale(0, RoundingMode.DOWN).longValueExact()));
  }

  /** {@code count} MiB. */
  public static Size mebibytes(long count) {
    return new Size(Math.multiplyExact(count, 1L << 20));
  }

  /** Whole sectors of 512 bytes, the unit of the kernel and of DRBD. */
  public long sectors() {
    return bytes / 512;
  }

  /** The human-readable size: at most one decimal, in the largest unit that keeps it at least 1. */
  @Override
  public String toString() {
    return in(largestUnit());
  }

  /** The size in a unit that is fine enough to show its difference from the other. */
  public String beside(Size other) {
    int unit = largestUnit();
    while (unit > 0 && Math.abs(bytes - other.bytes) < (1L << (10 * unit)) / 10) {
      unit--;
    }
    return bytes == other.bytes ? toString() : in(unit);
  }

  private int largestUnit() {
    return bytes < 1024 ? 0 : Math.min(5, (63 - Long.numberOfLeadingZeros(bytes)) / 10);
  }

  private String in(int unit) {
    long whole = 1L << (10 * unit);
    String unitName = unit == 0 ? " B" : " " + UNITS.charAt(unit) + "iB";
    return bytes % whole == 0
        ? bytes / whole + unitName
        : String.format(Locale.ROOT, "%.1f%s", (double) bytes / whole, unitName);
  }

  @Override
  public int compareTo(Size other) {
    return Long.compare(bytes, other.bytes);
  }

  /** The exact size for a cluster file, in the largest unit of which it is a whole number. */
  public String exactText() {
    long count = bytes;
    String unit = "";
    for (String next : new String[] {"K", "M", "G", "T"}) {
      if (count == 0 || count % 1024 != 0) {
        break;
      }
      count /= 1024;
      unit = next;
    }
    return count + unit;
  }
}

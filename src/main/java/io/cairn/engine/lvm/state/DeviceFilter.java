package io.cairn.engine.lvm.state;

import io.cairn.contract.KeptEntries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * LVM's device filter (lvm.conf(5), {@code devices/filter}; lib/filters/filter-regex.c). For each
 * path of a device the first matching pattern counts. The device is accepted if any path is;
 * otherwise it is rejected if any path is. A device without a matching path is accepted.
 */
public record DeviceFilter(List<FilterPattern> patterns) {
  /** LVM's default. */
  static final DeviceFilter EVERYTHING = new DeviceFilter(List.of());

  public DeviceFilter {
    patterns = List.copyOf(patterns);
  }

  /** Parses the patterns; empty if LVM would reject one of them. */
  public static Optional<DeviceFilter> parse(List<String> texts) {
    List<FilterPattern> patterns = new ArrayList<>();
    for (String text : texts) {
      Optional<FilterPattern> pattern = FilterPattern.parse(text);
      if (pattern.isEmpty()) {
        return Optional.empty();
      }
      patterns.add(pattern.get());
    }
    return Optional.of(new DeviceFilter(patterns));
  }

  /**
   * This filter with the installed patterns that it does not contradict, the accepting ones first.
   */
  public DeviceFilter with(List<FilterPattern> installed) {
    List<String> own = texts().stream().map(text -> text.substring(1)).toList();
    return new DeviceFilter(
        KeptEntries.merge(
                texts(),
                new DeviceFilter(installed).texts(),
                text -> !own.contains(text.substring(1)))
            .stream()
            .flatMap(text -> FilterPattern.parse(text).stream())
            .sorted(Comparator.comparing(FilterPattern::verdict))
            .toList());
  }

  /** Whether LVM scans the device that has these paths. */
  public boolean accepts(Collection<String> paths) {
    List<FilterPattern.Verdict> verdicts =
        paths.stream().flatMap(path -> verdict(path).stream()).toList();
    return verdicts.contains(FilterPattern.Verdict.ACCEPT) || verdicts.isEmpty();
  }

  /** The verdict of the first pattern that matches the path. */
  private Optional<FilterPattern.Verdict> verdict(String path) {
    return patterns.stream()
        .filter(pattern -> pattern.matches(path))
        .map(FilterPattern::verdict)
        .findFirst();
  }

  /** The patterns as written in the configuration. */
  public List<String> texts() {
    return patterns.stream().map(FilterPattern::text).toList();
  }

  /** The filter as a value for lvm.conf(5), one pattern per line. */
  public String text() {
    StringBuilder text = new StringBuilder("[\n");
    for (FilterPattern pattern : patterns) {
      text.append("    \"").append(escaped(pattern.text())).append("\",\n");
    }
    // LVM accepts a trailing comma
    return text.append("  ]").toString();
  }

  // strings in lvm.conf(5) escape quotes and backslashes with a backslash
  public static String escaped(String pattern) {
    return pattern.replace("\\", "\\\\").replace("\"", "\\\"");
  }
}

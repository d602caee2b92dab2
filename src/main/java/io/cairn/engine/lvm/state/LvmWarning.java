package io.cairn.engine.lvm.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A warning that LVM prints on standard error while it still exits 0. */
public sealed interface LvmWarning {
  /** The warning's text. */
  String text();

  /**
   * One physical volume is on several devices (lib/cache/lvmcache.c: "Not using device", "prefers
   * device").
   */
  record Duplicate(String text, String uuid) implements LvmWarning {}

  /**
   * A device of a group is missing (lib/metadata/metadata.c: "VG x is missing PV").
   *
   * @param group empty where LVM names only the device
   */
  record MissingDevice(String text, Optional<String> group) implements LvmWarning {}

  /** A volume is active on another device than LVM would use ("Device mismatch detected"). */
  record Mismatch(String text) implements LvmWarning {}

  /** A device could not be read. */
  record Unreadable(String text, String device) implements LvmWarning {}

  /**
   * The metadata of a group differs between its devices (lib/metadata/metadata.c): an update was
   * interrupted.
   *
   * @param group empty if LVM only prints the advice
   */
  record Uneven(String text, Optional<String> group) implements LvmWarning {}

  /** Any other warning. */
  record Other(String text) implements LvmWarning {}

  Pattern DUPLICATE =
      Pattern.compile(
          ".*(?:Not using device \\S+ for PV|PV) (\\S+?)(?: prefers device .*|\\.)"
              + "|.*found PVID (\\S+) on multiple devices.*|.*Duplicate PV id (\\S+).*");
  Pattern GROUP = Pattern.compile("\\bVG (\\S+) (?:is|was) missing");
  Pattern UNREADABLE =
      Pattern.compile(".*?(/dev/\\S+?):? .*(?:open failed|read failed|Input/output error).*");

  Pattern UNEVEN =
      Pattern.compile(
          ".*(?:gnoring metadata seqno \\d+ on .* for|Inconsistent metadata found for) VG (\\S+)\\."
              + "|See vgck --updatemetadata to correct inconsistency\\.");

  // LVM warns about descriptors that its caller left open, which is harmless
  Pattern NOTHING = Pattern.compile("File descriptor \\d+ .* leaked on .*");

  /** Parses the warnings, without duplicates. */
  static List<LvmWarning> parse(String err) {
    Set<LvmWarning> complaints = new LinkedHashSet<>();
    for (String line : err.lines().map(String::strip).filter(l -> !l.isEmpty()).toList()) {
      if (!NOTHING.matcher(line).matches()) {
        complaints.add(of(line));
      }
    }
    return List.copyOf(new ArrayList<>(complaints));
  }

  private static LvmWarning of(String line) {
    if (line.contains("ismatch detected")) {
      return new Mismatch(line);
    }
    if (line.contains("missing PV")
        || line.contains("was missing")
        || line.contains("find device with uuid")
        || line.contains("find all devices for LV")) {
      return new MissingDevice(line, group(line));
    }
    Matcher uneven = UNEVEN.matcher(line);
    if (uneven.matches()) {
      return new Uneven(line, Optional.ofNullable(uneven.group(1)));
    }
    Matcher unreadable = UNREADABLE.matcher(line);
    if (unreadable.matches()) {
      return new Unreadable(line, unreadable.group(1));
    }
    return duplicate(line)
        .<LvmWarning>map(uuid -> new Duplicate(line, uuid))
        .orElse(new Other(line));
  }

  private static Optional<String> group(String line) {
    Matcher matcher = GROUP.matcher(line);
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  private static Optional<String> duplicate(String line) {
    if (!line.contains("Not using device")
        && !line.contains("prefers device")
        && !line.contains("multiple devices")
        && !line.contains("Duplicate PV")) {
      return Optional.empty();
    }
    Matcher matcher = DUPLICATE.matcher(line);
    if (!matcher.matches()) {
      return Optional.of("");
    }
    for (int group = 1; group <= matcher.groupCount(); group++) {
      if (matcher.group(group) != null) {
        return Optional.of(matcher.group(group));
      }
    }
    return Optional.of("");
  }
}

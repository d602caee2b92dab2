package io.cairn.engine.lvm.state;

import io.cairn.contract.fact.Seen;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * LVM's effective settings, from all configuration files and defaults (lvmconfig(8), {@code
 * --typeconfig full}).
 *
 * @param values as printed, by name without section
 */
public record EffectiveSettings(Map<String, String> values) {
  public EffectiveSettings {
    values = Map.copyOf(values);
  }

  /** Parses lines such as {@code scan_lvs=0}; unknown if LVM printed no setting. */
  static Seen<EffectiveSettings> parse(Reply reply) {
    Map<String, String> values = new HashMap<>();
    for (String line : reply.out().lines().toList()) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        values.put(line.substring(0, equals).strip(), line.substring(equals + 1).strip());
      }
    }
    // lvmconfig exits 5 for a name that this version lacks, and prints the rest
    return values.isEmpty()
        ? new Seen.Unknown<>(reply.err().strip())
        : new Seen.Present<>(new EffectiveSettings(values));
  }

  boolean isOn(String name) {
    return "1".equals(values.get(name));
  }

  /** The setting's numeric value; empty if it has none. */
  public Optional<Integer> number(String name) {
    return Optional.ofNullable(values.get(name))
        .filter(value -> value.matches("\\d{1,9}"))
        .map(Integer::valueOf);
  }

  /** The patterns of a filter; an unset filter accepts everything. */
  public List<String> patterns(String name) {
    return strings(values.getOrDefault(name, ""));
  }

  /** The filter of that name; empty if LVM would reject it. */
  public Optional<DeviceFilter> filter(String name) {
    return DeviceFilter.parse(patterns(name));
  }

  // ["a|x|","r|y|"], or "a|x|" alone
  private static List<String> strings(String value) {
    List<String> strings = new ArrayList<>();
    StringBuilder string = new StringBuilder();
    boolean inside = false;
    for (int at = 0; at < value.length(); at++) {
      char c = value.charAt(at);
      if (c == '"') {
        if (inside) {
          strings.add(string.toString());
          string.setLength(0);
        }
        inside = !inside;
      } else if (inside && c == '\\' && at + 1 < value.length()) {
        string.append(value.charAt(++at));
      } else if (inside) {
        string.append(c);
      }
    }
    return strings;
  }
}

package io.cairn.contract.systemd;

import io.cairn.contract.fact.Probe;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Collection;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The states of systemd units, for the probes of a survey. They are fetched once for all probes,
 * and only listed: on a slow node "systemctl show" took longer than any other probe (0.8 s of CPU
 * time for 25 units, against 0.06 s for the list).
 */
public final class UnitStates {
  // an enabled unit is linked from a target's directory (systemctl(1), enable); systemd itself may
  // still report a cached state. The list has no aliases such as mysql.service: those are symbolic
  // links (systemd.unit(5)), and only they cost further calls
  private static final String UNIT = Script.resource(UnitStates.class, "unit-state.sh").text();

  private UnitStates() {}

  /**
   * The preamble of those probes: the shell function {@code unit NAME}, which sets {@code $active}
   * to the unit's ActiveState, {@code $result} to its Result (org.freedesktop.systemd1(5)), and
   * {@code $enabled} to {@code enabled} if it starts at boot. {@code $line_end} is a newline, for
   * splitting.
   */
  public static String script(Collection<Probe> probes) {
    SequencedSet<String> units = new TreeSet<>();
    probes.forEach(probe -> units.addAll(probe.units()));
    if (units.isEmpty()) {
      return "";
    }
    // systemctl treats the names as glob patterns, in which a backslash is special
    String patterns =
        units.stream()
            .map(unit -> Shell.quote(unit.replace("\\", "\\\\")))
            .collect(Collectors.joining(" "));
    return """
        line_end='
        '
        other_units=inactive
        unit_states=$line_end$(systemctl list-units --all --plain --no-legend --full -- %s 2> /dev/null) || other_units=
        """
            .formatted(patterns)
        + UNIT;
  }
}

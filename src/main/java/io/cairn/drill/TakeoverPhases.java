package io.cairn.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The phases of a takeover during the downtime, from the node's journal.
 *
 * @param from the last answer, by that node's clock since the epoch
 */
public record TakeoverPhases(Duration from) {
  /** As in {@code 1734991234.123456 db2 systemd[1]: Mounted srv-data.mount - ...}. */
  private static final Pattern LINE = Pattern.compile("(\\d+)\\.(\\d{6}) \\S+ (.*)");

  private record Marker(String name, Pattern text) {
    Marker(String name, String text) {
      this(name, Pattern.compile(text));
    }
  }

  /** Each is reported at its first occurrence. */
  private static final List<Marker> MARKERS =
      List.of(
          new Marker("peer lost", "corosync\\S* .*A processor failed"),
          new Marker("new membership", "corosync\\S* .*\\[QUORUM\\] Members"),
          new Marker("peer fenced", "pacemaker-fenced\\S* .*Operation '\\S+' targeting .*: OK"),
          new Marker("DRBD promoted", "systemd\\S* Finished cairn-primary-"),
          new Marker("file systems mounted", "systemd\\S* Mounted "),
          new Marker("services started", "systemd\\S* Reached target cairn-"));

  /** The command that prints the journal from that time on. */
  public String question() {
    return ("journalctl --output=short-unix --no-pager --quiet --since=@%d.%06d"
            + " --identifier=corosync --identifier=pacemaker-fenced --identifier=systemd")
        .formatted(from.toSeconds(), from.toNanosPart() / 1000);
  }

  /** The phases in that journal, in chronological order. */
  public List<DrillResult.Phase> read(String journal) {
    List<DrillResult.Phase> phases = new ArrayList<>();
    List<Marker> left = new ArrayList<>(MARKERS);
    for (String line : journal.lines().toList()) {
      Matcher parts = LINE.matcher(line);
      if (parts.matches()) {
        Duration at =
            Duration.ofSeconds(Long.parseLong(parts.group(1)))
                .plusNanos(Long.parseLong(parts.group(2)) * 1000);
        left.stream()
            .filter(marker -> marker.text().matcher(parts.group(3)).lookingAt())
            .findFirst()
            .ifPresent(
                marker -> {
                  left.remove(marker);
                  phases.add(new DrillResult.Phase(marker.name(), at.minus(from)));
                });
      }
    }
    return phases;
  }
}

package io.cairn.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Holds the model against a real kernel: each change between two lasting states in a node's log
 * must be one that the search has made.
 */
public final class KernelTrace {
  /** Prints the state changes of a node with one DRBD resource, and a line for each boot. */
  public static final String COMMAND =
      "journalctl --output=cat _TRANSPORT=kernel | grep -e 'drbd.* -> ' -e '^Linux version'";

  /** The search's changes. */
  static final Path MODELLED = Path.of("src/test/resources/failover/drbd-transitions.txt");

  private static final Pattern CHANGE = Pattern.compile("(\\w+)\\( \\w+ -> (\\w+) \\)");
  private static final Pattern PASSING =
      Pattern.compile("WFBitMap|WFSyncUUID|Attaching|Negotiating|Failed");

  private KernelTrace() {}

  /** Checks the output of {@link #COMMAND}, from the end of the initial sync. */
  public static void check(String log) {
    Set<String> seen = transitions(log);
    assertThat(seen).isNotEmpty();
    try {
      Files.readAllLines(MODELLED).forEach(seen::remove);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    assertThat(seen).as("state changes of DRBD that the model lacks").isEmpty();
  }

  static Set<String> transitions(String log) {
    Set<String> seen = new TreeSet<>();
    Map<String, String> fields = new HashMap<>();
    String last = "";
    for (String line : log.lines().toList()) {
      boolean isBoot = line.startsWith("Linux version");
      if (isBoot) {
        fields.clear();
      }
      CHANGE
          .matcher(line)
          .results()
          .forEach(change -> fields.put(change.group(1), change.group(2)));
      String state =
          coarse(
              "cs:%s ro:%s/%s ds:%s/%s"
                  .formatted(
                      fields.getOrDefault("conn", "StandAlone"),
                      fields.getOrDefault("role", "Secondary"),
                      fields.getOrDefault("peer", "Unknown"),
                      fields.getOrDefault("disk", "Diskless"),
                      fields.getOrDefault("pdsk", "DUnknown")));
      if (PASSING.matcher(state).find()
          || (last.isEmpty() && !state.endsWith("UpToDate/UpToDate"))) {
        continue;
      }
      if (!isBoot && !last.isEmpty() && !last.equals(state)) {
        seen.add(last + " -> " + state);
      }
      last = state;
    }
    return seen;
  }

  /** The content of {@link #MODELLED}. */
  static String text(Set<DrbdTransition> transitions) {
    return transitions.stream()
        .map(each -> List.of(coarse(each.from().toString()), coarse(each.to().toString())))
        .filter(ends -> !ends.getFirst().equals(ends.getLast()))
        .map(ends -> String.join(" -> ", ends) + "\n")
        .distinct()
        .sorted()
        .collect(Collectors.joining());
  }

  /** All states without a connection count as one. */
  private static String coarse(String state) {
    return state
        .replaceFirst("cs:\\w+(?= ro:\\w+/Unknown)", "disconnected")
        .replaceAll("cs:|ro:|ds:", "");
  }
}

package io.cairn.view.drill;

import io.cairn.drill.DrillResult;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The report of drills that can be published: a table without any name or address of the cluster.
 */
public final class DrillTable {
  private static final String HEADING =
      "drill\tservers\tverdict\tacknowledged\tlost\tseconds without writes\tseconds until healthy\n";

  private DrillTable() {}

  /** One line for each drill, with tabs between the columns. */
  public static String of(boolean isLab, List<DrillResult> drills) {
    return drills.stream()
        .map(result -> line(isLab, result))
        .collect(Collectors.joining("", HEADING, ""));
  }

  private static String line(boolean isLab, DrillResult result) {
    List<DrillResult.Client> clients = result.clients();
    return "%s\t%s\t%s\t%s\t%s\t%s\t%s\n"
        .formatted(
            result.drill().failure().word(),
            isLab ? "lab" : "real",
            result.passed() ? "passed" : "FAILED",
            clients.stream().mapToInt(DrillResult.Client::acknowledged).sum(),
            clients.stream().allMatch(client -> client.kept().isPresent())
                ? String.valueOf(clients.stream().mapToInt(DrillResult.Client::lost).sum())
                : "unknown",
            seconds(
                clients.stream().map(DrillResult.Client::silence).max(Comparator.naturalOrder())),
            seconds(result.redundant()));
  }

  private static String seconds(Optional<Duration> duration) {
    return duration.map(each -> String.valueOf(each.toSeconds())).orElse("unknown");
  }
}

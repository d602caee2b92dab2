package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.LoopbackServer;
import io.cairn.survey.EditedCase;
import io.cairn.view.status.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of recorded clusters, and the alert rules, as Prometheus' promtool judges them. */
class MetricsTest {
  private static final List<String> CASES =
      List.of(
          "erp/node-off",
          "erp/resync-running",
          "erp/applied",
          "automatic/witness",
          "routed/applied",
          "backup/service");

  private static String metrics(String name) throws IOException {
    return Metrics.of(
        PlanCasesTest.context(Path.of("src/test/resources/cases/plan", name)), Instant.EPOCH);
  }

  /** No recorded cluster has a rehearsal. */
  private static String rehearsed(Path folder) throws IOException {
    return Metrics.of(
        EditedCase.of(
            "protect/untouched",
            folder,
            (name, text) ->
                name.contains("db")
                    ? text + "= rehearsal:postgresql\n| passed 1800000000\n| passed 14\n"
                    : text.replace("    ready:", "    rehearse: { every: daily }\n    ready:")),
        Instant.EPOCH);
  }

  private static Set<String> names(String text) {
    return new TreeSet<>(
        Pattern.compile("cairn_[a-z_]+").matcher(text).results().map(MatchResult::group).toList());
  }

  @Test
  void aDeadNodeHasNoFigures() throws IOException {
    Golden.check("metrics/node-off.prom", metrics("erp/node-off"));
  }

  @Test
  void aResyncShowsItsProgressAndTheMissingData() throws IOException {
    assertThat(metrics("erp/resync-running"))
        .containsPattern("cairn_layer_sync_ratio\\{.*} 0\\.\\d")
        .containsPattern("cairn_drbd_out_of_sync_bytes\\{.*} [1-9]");
  }

  @Test
  void promtoolAcceptsTheMetrics(@TempDir Path directory) throws IOException {
    for (String name : CASES) {
      Path file = Files.writeString(directory.resolve("metrics"), metrics(name));

      assertThat(LoopbackServer.run("promtool check metrics < " + file))
          .matches(result -> result.status() == 0, "no complaint about " + name);
    }
  }

  @Test
  void theManualAndTheRulesNameTheMetricsThatExist(@TempDir Path folder) throws IOException {
    Set<String> printed = new TreeSet<>(names(rehearsed(folder)));
    for (String name : CASES) {
      printed.addAll(names(metrics(name)));
    }
    String manual = Files.readString(Path.of("docs/monitoring.md"));

    assertThat(names(manual.substring(manual.indexOf("## Prometheus")))).isEqualTo(printed);
    assertThat(names(Files.readString(Path.of("docs/prometheus/rules.yml")))).isSubsetOf(printed);
  }

  @Test
  void theRulesFireWhenTheyShould() {
    assertThat(
            LoopbackServer.run("promtool test rules src/test/resources/prometheus/rules-test.yml"))
        .matches(result -> result.status() == 0 && result.output().contains("SUCCESS"));
  }
}

package io.cairn.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** The search proves something only if it finds what is known to be wrong. */
@Proves(
    value = "the failover search finds known faults, and notices each removed check",
    covers =
        "engine.pacemaker engine.drbd operate src/test/java/io/cairn/failover/ src/test/resources/failover/")
@Tag("search")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KnownFaultsTest {
  private static final Set<String> DEAD_ENDS = Set.of("no repair", "no takeover");
  private static final String REMOVED = "src/test/resources/failover/removed-checks.txt";
  private final Map<String, Integer> placements = new HashMap<>();

  /** A scope is the design, the depth, the pace and the allowed faults. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          WATCHDOGS 2 WHEN_SETTLED stop-drbd|fail-disk db1;       a stale replica is served; stop-drbd db2, fail-disk db1, start-drbd db2
          WATCHDOGS 2 WHEN_SETTLED cut-replication|fail-disk db1; a stale replica is served; cut-replication db1 db2, fail-disk db1, reconnect-replication db1 db2
          WATCHDOGS 2 WHEN_SETTLED fail-disk db2|power-off db1;   failover accepts;          fail-disk db2, power-off db1, repair-disk db2, failover db2
          MANUAL 2 WHEN_SETTLED fail-disk db2|power-off db1;      failover accepts;          fail-disk db2, power-off db1, repair-disk db2, failover db2
          BMCS 2 WHEN_SETTLED stop-pacemaker db2|move;            both nodes run;            stop-pacemaker db2, move db2
          WATCHDOGS 2 WHEN_SETTLED fill-root|cut-replication;     no repair;                 fill-root db1, cut-replication db1 db2
          WATCHDOGS 3 AT_ANY_MOMENT cut db1;                      both nodes run;            cut db1 db2 +0, cut db1 arbiter +0, reconnect db1 arbiter +0, cut db1 arbiter
          """)
  void findsTheFaultsOfFormat3(
      String scope, String violation, String events, @TempDir Path directory) throws IOException {
    assertThat(find(Product.format3(), scope, violation, directory).events()).isEqualTo(events);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvFileSource(files = REMOVED, delimiterString = " :: ", quoteCharacter = '`')
  void noticesARemovedCheck(
      String part, String change, String scope, String violation, @TempDir Path directory)
      throws IOException {
    String[] texts = change.split(" => ", 2);
    Product today = Product.today();
    Product weakened =
        switch (part) {
          case "CIB" -> today.withCib(texts[0], texts[1]);
          case "failover" -> today.withoutKernelLog();
          case "move" -> today.withoutMembershipCheck();
          case "first peer" -> today.withoutRevocation();
          case "rebuild" -> today.withoutProofForRebuild();
          case "witness" -> today.withoutWitnessBlock();
          default -> today.withScript(part, texts[0], texts[1]);
        };
    find(weakened, scope, violation, directory);
  }

  /** The control: a counterexample shows a removed check only if the intact code has none. */
  @Test
  void findsNothingInTheIntactCode(@TempDir Path directory) throws IOException {
    Searches today = new Searches(Product.today(), directory, placements);
    List<String> scopes =
        Files.readAllLines(Path.of(REMOVED)).stream()
            .skip(1)
            .map(line -> line.split(" :: ")[2])
            .distinct()
            .toList();
    for (String scope : scopes) {
      assertThat(search(today, scope).run().counterexample()).as(scope).isEmpty();
    }
  }

  private static Search search(Searches searches, String scope) throws IOException {
    String[] words = scope.split(" ", 4);
    return searches.of(
        Design.valueOf(words[0]),
        new Search.Scope(Integer.parseInt(words[1]), Search.Pace.valueOf(words[2]), words[3]));
  }

  private Search.Counterexample find(
      Product product, String scope, String violation, Path directory) throws IOException {
    Search search = search(new Searches(product, directory, placements), scope);
    Search.Outcome outcome = DEAD_ENDS.contains(violation) ? search.run() : search.runForSafety();
    assertThat(outcome.counterexample())
        .hasValueSatisfying(
            found -> assertThat(found.violation()).as(found.events()).startsWith(violation));
    return outcome.counterexample().orElseThrow();
  }
}

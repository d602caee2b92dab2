package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.failover.KernelTrace;
import io.cairn.lab.Program.CommandResult;
import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * examples/ha.yaml, with PostgreSQL: each outage starts from the same checkpoint. All of them; two
 * with {@code -Dcairn.turn=NUMBER}; some with {@code -Dcairn.outage=REGEX}. {@code
 * -Dcairn.bmcs=false} leaves only the watchdogs, and {@code -Dcairn.seed=N} begins the random
 * sequences at that seed.
 */
@Proves(
    value = "PostgreSQL keeps its writes through the drills and random sequences of outages",
    covers = "engine.pacemaker engine.drbd drill")
@Tag("lab")
@Tag("outages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OutagesLabTest {
  private static final boolean HAS_BMCS =
      Boolean.parseBoolean(System.getProperty("cairn.bmcs", "true"));
  private static final int SEQUENCES = 30;

  /** All sequences in one case would exceed the time limit of the queue. */
  private static final int SEQUENCES_PER_CASE = 5;

  private final Program program;

  OutagesLabTest() throws IOException {
    program =
        Program.ofCopy(
            "examples/ha.yaml",
            text -> HAS_BMCS ? text : text.replaceAll("fence: \\[.*", "fence: watchdog"));
  }

  @BeforeAll
  void build() {
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    sql("db1", "create table t (n int)");
    program.awaitHealthy("ha");
    program.cairn("lab", "save", "healthy").exits(0);
  }

  @AfterAll
  void remove() {
    program.cairn("lab", "down").exits(0);
  }

  static List<Named<Consumer<OutagesLabTest>>> outages() {
    List<Named<Consumer<OutagesLabTest>>> all = new ArrayList<>();
    for (String drill :
        "power address freeze nic broken standby bmc isolate reboot corosync full witness disk"
            .split(" ")) {
      if (HAS_BMCS || !drill.equals("bmc")) {
        all.add(Named.of(drill, test -> test.drill(drill)));
      }
    }
    all.add(Named.of("both lose power, one comes back", OutagesLabTest::oneComesBack));
    all.add(Named.of("the stale one comes back", OutagesLabTest::theStaleOneComesBack));
    String turn = System.getProperty("cairn.turn", "");
    int first = turn.isEmpty() ? Integer.getInteger("cairn.seed", 1) : Integer.parseInt(turn);
    int last = turn.isEmpty() ? SEQUENCES : first;
    for (int seed = first; seed <= last; seed += SEQUENCES_PER_CASE) {
      int from = seed;
      int to = Math.min(last, seed + SEQUENCES_PER_CASE - 1);
      all.add(Named.of("random %02d-%02d".formatted(from, to), test -> test.random(from, to)));
    }
    if (!turn.isEmpty()) {
      return IntStream.range(0, 2)
          .mapToObj(i -> all.get((Integer.parseInt(turn) + i) % all.size()))
          .toList();
    }
    Pattern wanted = Pattern.compile(System.getProperty("cairn.outage", ""));
    return all.stream().filter(outage -> wanted.matcher(outage.getName()).find()).toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("outages")
  void isSurvived(Consumer<OutagesLabTest> outage) {
    program.cairn("lab", "restore", "healthy").exits(0);
    program.awaitHealthy("ha");
    outage.accept(this);
  }

  private void drill(String name) {
    assertThat(program.cairn("drill", name, "--lab").exits(0).text())
        .contains("db at 10.1.0.30, from arbiter: downtime");
  }

  private void random(int firstSeed, int lastSeed) {
    for (int seed = firstSeed; seed <= lastSeed; seed++) {
      program.cairn("drill", "--random", "1", "--seed", Integer.toString(seed), "--lab").exits(0);
      for (String node : List.of("db1", "db2")) {
        KernelTrace.check(program.on(node, KernelTrace.COMMAND).exits(0).text());
      }
    }
  }

  private void oneComesBack() {
    sql("db1", "insert into t values (1)");
    bmc("fail", "db2");
    power("off", "db2");
    power("off", "db1");
    power("on", "db1");
    program.cairnUntil(said -> said.text().contains("cairn failover r0 db1\n"), "status", "--lab");
    program.cairn("failover", "r0", "db1", "--lab", "--yes").exits(0);
    assertThat(sql("db1", "select count(*) from t")).isEqualTo("1");
  }

  /** db2 and the witness are a quorum, and db2 has never heard of its ban. */
  private void theStaleOneComesBack() {
    bmc("fail", "db1");
    bmc("fail", "db2");
    power("off", "db2");
    sql("db1", "insert into t values (1)");
    power("off", "db1");
    power("on", "db2");
    program.cairnUntil(
        said -> said.text().contains("the replica on db2 is not known to be current"),
        "status",
        "--lab");
    program.on("db2", "crm_resource --wait && drbdadm role r0 | grep ^Secondary/").exits(0);
    power("on", "db1");
    // a BMC that does not answer degrades the cluster
    bmc("heal", "db1");
    bmc("heal", "db2");
    CommandResult healthy =
        program.cairnUntil(said -> said.text().startsWith("ha: healthy"), "status", "--lab");
    String active =
        program.on("db1", "drbdadm role r0").text().startsWith("Primary") ? "db1" : "db2";
    assertThat(sql(active, "select count(*) from t")).as(healthy.text()).isEqualTo("1");
  }

  private void bmc(String state, String node) {
    if (HAS_BMCS) {
      program.cairn("lab", "bmc", state, node).exits(0);
    }
  }

  private void power(String wish, String node) {
    program.cairn("lab", "power", wish, node).exits(0);
  }

  private String sql(String node, String statement) {
    return program
        .on(node, "cd /; runuser -u postgres -- psql -At -c '" + statement + "'")
        .exits(0)
        .text()
        .strip();
  }
}

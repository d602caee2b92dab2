package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.app.session.AppContext;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.contract.Engines;
import io.cairn.survey.AnsweringHost;
import io.cairn.survey.RecordingBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code grow} of a pool that the file gives 80%, which are 8172 MiB on the node. */
class PercentageGrowthTest {
  private static final Path CASE = Path.of("src/test/resources/cases/plan/lvm/applied");
  private static final Engines ENGINES = AllEngines.build();

  private final Path file;

  PercentageGrowthTest(@TempDir Path folder) {
    this.file = folder.resolve("cluster.yaml");
  }

  @BeforeEach
  void copy() throws IOException {
    Files.copy(CASE.resolve("cluster.yaml"), file);
  }

  private static Desk.CommandResult cairn(String... words) throws IOException {
    String facts = RecordingBase.read(CASE.resolve("facts/n1.txt"));
    return Desk.CommandResult.of(
        new AppContext(
            ENGINES,
            (_, cluster) ->
                (node, _) -> AnsweringHost.of(node.name(), facts, Map.of(), cluster, ENGINES)),
        words);
  }

  @Test
  void addsToWhatIsThere() throws IOException {
    Desk.CommandResult said = cairn("grow", "pool", "+1G", "--dry-run", "-f", file.toString());
    assertThat(said.err())
        .contains("In the file, pool gets the size 9196M instead of its percentage.");
    assertThat(said.out()).contains("Extend thin pool pool from 8.0 GiB to 9.0 GiB");
    assertThat(said.exit()).isEqualTo(ExitCode.CHANGES);
  }

  @Test
  void refusesLessThanIsThere() throws IOException {
    Desk.CommandResult said = cairn("grow", "pool", "4G", "--dry-run", "-f", file.toString());
    assertThat(said.err()).contains("pool has 8.0 GiB, and 4 GiB is less.");
    assertThat(said.exit()).isEqualTo(1);
  }

  @Test
  void writesWhatIsThereWhereNothingIsToGrow() throws IOException {
    Desk.CommandResult said = cairn("grow", "pool", "8172M", "--yes", "-f", file.toString());
    assertThat(said.out()).contains("pool has 8.0 GiB already; the file says so now.");
    assertThat(file).content().contains("over: DRBDVG, size: 8172M, autoextend");
  }
}

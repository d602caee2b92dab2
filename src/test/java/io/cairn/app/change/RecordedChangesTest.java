package io.cairn.app.change;

import static io.cairn.app.change.ChangeRunnerTest.steps;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.change.ChangeState.Line;
import io.cairn.app.change.ChangeState.Phase;
import io.cairn.app.session.AllEngines;
import io.cairn.app.session.AppContext;
import io.cairn.contract.Engines;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.shell.Reply;
import io.cairn.survey.AnsweringHost;
import io.cairn.survey.RecordingBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that the simulated cluster has no model for, on recorded nodes. */
final class RecordedChangesTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");
  private static final Engines ENGINES = AllEngines.build();

  private final Path file;
  private UnaryOperator<String> facts = UnaryOperator.identity();
  private Reply reply = new Reply(0, "", "");

  RecordedChangesTest(@TempDir Path directory) {
    file = directory.resolve("cluster.yaml");
  }

  /** A recorded node that gives each step the same reply. */
  private record Stepping(Host recorded, Reply reply) implements Host {
    @Override
    public NodeName node() {
      return recorded.node();
    }

    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      return script.startsWith("set -eu\nat=")
          ? new ScriptOutcome.Ended(reply)
          : recorded.run(script, input, progress);
    }

    @Override
    public void renew() {}

    @Override
    public void close() {}
  }

  private ServeConsole console(String name) throws IOException {
    Files.copy(CASES.resolve(name + "/cluster.yaml"), file);
    return new ServeConsole(
        new AppContext(ENGINES, (_, cluster) -> (node, _) -> host(name, node.name(), cluster)),
        file);
  }

  private Host host(String name, NodeName node, Cluster cluster) {
    String text = facts.apply(RecordingBase.read(CASES.resolve(name + "/facts/" + node + ".txt")));
    return new Stepping(AnsweringHost.of(node, text, Map.of(), cluster, ENGINES), reply);
  }

  private static void assertRunsAsPlanned(ServeConsole console, ChangeState planned) {
    assertThat(console.started).isEmpty();
    assertThat(console.approve(planned).phase()).isEqualTo(Phase.DONE);
    assertThat(console.started).containsExactlyInAnyOrderElementsOf(steps(planned));
  }

  @Test
  void aSnapshotWaitsForApproval() throws IOException {
    try (ServeConsole console = console("vps/with-snapshots")) {
      assertRunsAsPlanned(
          console,
          console.plan(new ChangeRequest.Snapshot(new LayerName("shop"), new SnapshotName("new"))));
    }
  }

  @Test
  void aBackupWaitsForApproval() throws IOException {
    try (ServeConsole console = console("backup/service")) {
      ChangeState planned = console.plan(new ChangeRequest.Backup(Optional.empty()));
      assertThat(steps(planned)).endsWith("data/run-backup@one");
      assertRunsAsPlanned(console, planned);
    }
  }

  @Test
  void anApplyShowsThatItStoresTheClusterFileAfterwards() throws IOException {
    try (ServeConsole console = console("backup/service")) {
      assertThat(steps(console.plan(new ChangeRequest.Apply())))
          .hasSizeGreaterThan(1)
          .endsWith("backup/keep-file@one");
    }
  }

  @Test
  void aFailedStepShowsItsOutput() throws IOException {
    reply = new Reply(1, "", "Fatal: repository does not exist");
    try (ServeConsole console = console("backup/service")) {
      ChangeState ended =
          console.approve(console.plan(new ChangeRequest.RestoreTest(Optional.empty())));
      assertThat(ended.phase()).isEqualTo(Phase.FAILED);
      assertThat(ended.log().getLast().toString())
          .contains("data/verify-backup@one", "Fatal: repository does not exist");
    }
  }

  @Test
  void maintenanceUnderPacemakerEndsWithStandby() throws IOException {
    try (ServeConsole console = console("automatic/witness")) {
      ChangeState planned = console.plan(new ChangeRequest.Maintain(new NodeName("db1")));
      assertThat(steps(planned)).hasSizeGreaterThan(1).endsWith("pacemaker/standby@db1");
      assertThat(console.approve(planned).phase()).isEqualTo(Phase.DONE);
      assertThat(console.started)
          .filteredOn(step -> !step.startsWith("pacemaker/hold@"))
          .containsExactlyInAnyOrderElementsOf(steps(planned));
    }
  }

  @Test
  void aMissingPasswordNeedsTheCommandLine() throws IOException {
    facts = text -> text.replace("board db1", "board other");
    try (ServeConsole console = console("automatic/older")) {
      ChangeState refused = console.approve(console.plan(new ChangeRequest.Apply()));
      assertThat(refused.phase()).isEqualTo(Phase.REFUSED);
      assertThat(refused.log())
          .endsWith(
              new Line.Warning(
                  "This change needs a password, so it cannot run from this page. Run it in a terminal:"),
              new Line.Preformatted("cairn apply -f " + file));
      assertThat(console.started).isEmpty();
    }
  }
}

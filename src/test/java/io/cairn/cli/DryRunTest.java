package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.app.session.AppContext;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.ScriptOutcome;
import io.cairn.survey.AnsweringHost;
import io.cairn.survey.RecordingBase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is only shown leaves the nodes alone, needs no word for the data, and asks nobody. */
class DryRunTest {
  private static final Path CASE = Path.of("src/test/resources/cases/plan/vps/with-snapshots");
  private static final Engines ENGINES = AllEngines.build();

  // all nodes are asked at the same time
  private final List<String> asked = new CopyOnWriteArrayList<>();

  /** A recorded node that notes each script it is given, and with what claim. */
  private record Noting(Host host, NodeLock claim, List<String> asked) implements Host {
    @Override
    public NodeName node() {
      return host.node();
    }

    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      asked.add(node() + " " + claim.getClass().getSimpleName());
      return host.run(script, input, progress);
    }

    @Override
    public void renew() {
      host.renew();
    }

    @Override
    public void close() {
      host.close();
    }
  }

  private Host host(Node node, NodeLock claim, Cluster cluster) {
    String facts = RecordingBase.read(CASE.resolve("facts").resolve(node.name() + ".txt"));
    return new Noting(
        AnsweringHost.of(node.name(), facts, Map.of(), cluster, ENGINES), claim, asked);
  }

  @ParameterizedTest
  @CsvSource({
    "snapshot restore shop s1, shopdisk",
    "snapshot restore r0 all2, DRBDLV1",
    "snapshot delete r0 all2, DRBDLV1",
    "destroy shopdisk, shopdisk"
  })
  void showsTheStepsAndOnlyLooks(String command, String touched) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("--dry-run", "-f", CASE.resolve("cluster.yaml").toString()));
    PrintStream out = System.out;
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
    int exit;
    try {
      AppContext means =
          new AppContext(ENGINES, (_, cluster) -> (node, claim) -> host(node, claim, cluster));
      exit = Cairn.run(means, words.toArray(String[]::new));
    } finally {
      System.setOut(out);
    }
    assertThat(said.toString(StandardCharsets.UTF_8)).contains(touched);
    assertThat(exit).isEqualTo(ExitCode.CHANGES);
    assertThat(asked)
        .containsExactlyInAnyOrder("livenode1 Reading", "livenode2 Reading", "livenode3 Reading");
  }
}

package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.app.session.AppContext;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.engine.backup.BackupEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.survey.AnsweringHost;
import io.cairn.survey.RecordingBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that changes the cluster file also changes the copy that goes along with backups. */
class ClusterFileCopyTest {
  private static final Path CASE = Path.of("src/test/resources/cases/plan/lvm/applied");
  private static final String KEPT = "/var/lib/cairn/backup/cluster.yaml";

  private final List<String> scripts = new CopyOnWriteArrayList<>();

  @Test
  void afterGrow(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("cluster.yaml");
    Files.writeString(
        file, Files.readString(CASE.resolve("cluster.yaml")) + "backup: { to: /mnt/backup }\n");
    String facts =
        RecordingBase.read(CASE.resolve("facts/n1.txt"))
                .replace("| chrony\t", "| restic\t0.14.0-1+b5\tinstalled\n| chrony\t")
            + "= file:"
            + KEPT
            + " exit 3\n";
    Engines engines = engines();
    AppContext means =
        new AppContext(
            engines,
            (_, cluster) ->
                (node, _) ->
                    new Listening(
                        AnsweringHost.of(node.name(), facts, Map.of(), cluster, engines), scripts));

    Desk.CommandResult said =
        Desk.CommandResult.of(means, "grow", "pool", "8172M", "--yes", "-f", file.toString());

    assertThat(said.exit()).as("%s", said).isZero();
    String copy = ManagedFile.HEADER + "\n" + Files.readString(file);
    assertThat(scripts.getLast())
        .contains(Command.put(ManagedFile.verbatim(KEPT, copy).withMode("0600")).toShell());
  }

  /** The recorded node is not prepared for backups, so nothing is planned for them. */
  private static Engines engines() {
    return new Engines(
        AllEngines.build().all().stream()
            .map(engine -> engine instanceof BackupEngine ? new Asking() : engine)
            .toList());
  }

  private record Asking() implements Engine {
    @Override
    public String name() {
      return "backup";
    }

    @Override
    public List<Probe> probes(Cluster cluster, NodeName node) {
      return List.of(Probe.file(KEPT));
    }

    @Override
    public List<Step> plan(Context context) {
      return List.of();
    }
  }

  /** Notes each script, and answers it with the survey. */
  private record Listening(Host host, List<String> scripts) implements Host {
    @Override
    public NodeName node() {
      return host.node();
    }

    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      scripts.add(script);
      return host.run(script, input, progress);
    }

    @Override
    public void renew() {}

    @Override
    public void close() {}
  }
}

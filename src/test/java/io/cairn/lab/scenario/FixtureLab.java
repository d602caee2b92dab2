package io.cairn.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.Cluster;
import io.cairn.lab.BackupPlace;
import io.cairn.lab.Program;
import io.cairn.provider.lab.Lab;
import io.cairn.provider.lab.Power;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lab of one fixture, in which statements run. */
final class FixtureLab implements AutoCloseable {
  /** For each command, and each wait. */
  private static final Duration LIMIT = Duration.ofMinutes(20);

  private static final String VERSIONS =
      """
      printf 'Linux %s' "$(uname -r)"
      dpkg-query -W -f '${db:Status-Status}, ${Package} ${source:Upstream-Version}\\n' \
      drbd-utils lvm2 pacemaker libvirt0 xen-utils-common nftables restic 2> /dev/null | sed -n 's/^installed//p' | tr -d '\\n'""";

  private final Fixture fixture;
  private final Path file;
  private final Program program;
  private String output = "";
  private String savedFile = "";

  FixtureLab(Fixture fixture, Path directory) throws IOException {
    this.fixture = fixture;
    this.file = Files.writeString(directory.resolve("cluster.yaml"), fixture.clusterFile());
    this.program = new Program(Path.of("").toAbsolutePath(), file.toString(), LIMIT);
  }

  void build() throws IOException {
    program.cairn("lab", "down").exits(0);
    run(fixture.file().section(ScenarioFile.MAIN));
    program.cairn("lab", "save", "fixture").exits(0);
    savedFile = Files.readString(file);
  }

  /** The versions of the engines on the first node. */
  String versions() throws IOException {
    return program.on(firstNode(), VERSIONS).exits(0).text().strip();
  }

  /**
   * By the CPU model that the lab emulates; systemd-detect-virt(1) would see only Xen on a dom0.
   */
  String accelerator() throws IOException {
    return program.on(firstNode(), "cat /proc/cpuinfo").exits(0).text().contains("Nehalem Class")
        ? "tcg"
        : "kvm";
  }

  void play(Scenario scenario) throws IOException {
    Files.writeString(file, savedFile);
    program.cairn("lab", "restore", "fixture").exits(0);
    run(scenario.file().section(ScenarioFile.MAIN));
  }

  private void run(List<ScenarioFile.Line> lines) throws IOException {
    for (ScenarioFile.Line line : lines) {
      try {
        run(line.statement());
      } catch (AssertionError e) {
        throw new AssertionError(line.place() + ": " + e.getMessage(), e);
      }
    }
  }

  private void run(Statement statement) throws IOException {
    switch (statement) {
      case Statement.Cairn(var arguments, int exit) ->
          output = program.cairn(inLab(arguments)).exits(exit).text();
      case Statement.On(var nodes, var script, int exit) ->
          output =
              nodes.stream()
                  .map(node -> program.on(node, strict(script)).exits(exit).text())
                  .collect(Collectors.joining());
      case Statement.Install(var nodes, var name) ->
          run(new Statement.On(nodes, installing(name), 0));
      case Statement.AwaitOn(var node, var script) ->
          output = program.onUntil(said -> said.exit() == 0, node, strict(script)).text();
      case Statement.AwaitHealthy() -> program.awaitHealthy(fixture.cluster());
      case Statement.Output(var pattern, boolean isExpected) when isExpected ->
          assertThat(output).containsPattern(pattern);
      case Statement.Output(var pattern, _) -> assertThat(output).doesNotContainPattern(pattern);
      case Statement.Edit(var from, var to) -> {
        String text = Files.readString(file);
        assertThat(text).contains(from);
        Files.writeString(file, text.replace(from, to));
      }
      case Statement.Do(var section) -> run(fixture.file().section(section));
      case Statement.PowerOffAll() -> powerOffAll();
      case Statement.AcceptBackups(var node) -> BackupPlace.letIn(program, node);
    }
  }

  /** In one instant: a node that outlived its peer would fence the peer, and so power it on. */
  private void powerOffAll() throws IOException {
    Lab lab = Lab.ofUser(cluster().name(), System.out::println);
    cluster().nodes().keySet().forEach(lab::pause);
    cluster().nodes().keySet().forEach(node -> lab.power(node, Power.OFF));
  }

  private static String installing(String name) throws IOException {
    String text = Files.readString(ScenarioFile.DIRECTORY.resolve("fixtures/" + name + ".sh"));
    return "cd /usr/local/bin; printf %%s %1$s > %2$s; chmod +x %2$s; sync"
        .formatted(Shell.quote(text), name);
  }

  private static String strict(String script) {
    return "set -eu\n" + script;
  }

  /** No scenario can reach the addresses in the cluster file. */
  private static String[] inLab(List<String> arguments) {
    return Stream.concat(
            arguments.stream(),
            arguments.getFirst().equals("lab") ? Stream.empty() : Stream.of("--lab"))
        .toArray(String[]::new);
  }

  private Cluster cluster() throws IOException {
    return switch (ClusterFile.parse("cluster.yaml", Files.readString(file))) {
      case ParseResult.Parsed(var parsed) -> parsed.cluster();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems);
    };
  }

  private String firstNode() throws IOException {
    return cluster().nodes().firstEntry().getKey().text();
  }

  @Override
  public void close() {
    program.cairn("lab", "down").exits(0);
  }
}

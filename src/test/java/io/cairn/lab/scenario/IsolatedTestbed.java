package io.cairn.lab.scenario;

import io.cairn.graph.name.NodeName;
import io.cairn.lab.Program;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Nodes that are not the lab's, so that Cairn runs without {@code --lab}. Every command runs in
 * their network namespace, from which nothing else is reachable. There is no checkpoint, and
 * therefore only one scenario.
 */
abstract sealed class IsolatedTestbed implements Testbed permits FixtureCloud, FixtureServers {
  /** Provides the files. */
  private final FixtureLab lab;

  /** Has the commands up, run, ssh, cut and down. */
  private final Path driver;

  IsolatedTestbed(FixtureLab lab, Path driver) {
    this.lab = lab;
    this.driver = driver.toAbsolutePath();
  }

  /** Builds whatever needs the network, and returns the first arguments of the driver's up. */
  abstract List<String> prepare() throws IOException;

  @Override
  public Fixture fixture() {
    return lab.fixture();
  }

  @Override
  public Path file() {
    return lab.file();
  }

  @Override
  public Program patientProgram() {
    return lab.patientProgram();
  }

  @Override
  public Program program() {
    return lab.program();
  }

  @Override
  public List<String> ssh(String node, String script) {
    return call("ssh", List.of(node, script));
  }

  @Override
  public List<String> local(String script) {
    return call("run", lab.local(script));
  }

  List<String> call(String verb, List<String> arguments) {
    return Stream.concat(
            Stream.of(driver.toString(), verb, directory().toString()), arguments.stream())
        .toList();
  }

  private Path directory() {
    return lab.directory().resolve(driver.getName(driver.getNameCount() - 2));
  }

  @Override
  public FixtureLab.Build build() throws IOException {
    lab.writeFiles();
    down();
    QueueDirectory.remove(directory());
    List<String> up = new ArrayList<>(List.of(driver.toString(), "up"));
    up.addAll(prepare());
    up.add(directory().toString());
    program().run(up).exits(0);
    Instant start = Instant.now();
    Interpreter.run(this, fixture().file());
    return new FixtureLab.Build(
        Duration.between(start, Instant.now()).toSeconds(),
        "tcg",
        on(nodes().getFirst(), FixtureLab.VERSIONS).exits(0).text().strip());
  }

  @Override
  public void play(Scenario scenario) throws IOException {
    Interpreter.run(this, scenario.file());
  }

  @Override
  public void saveJournals(String name) throws IOException {
    for (String node : nodes()) {
      String journal = Shell.join(ssh(node, "journalctl --lines=3000"));
      program().run(lab.local("timeout 60 %s > ../%s-%s.log".formatted(journal, name, node)));
    }
  }

  @Override
  public void powerOffAll() throws IOException {
    program().run(call("cut", nodes())).exits(0);
  }

  private List<String> nodes() throws IOException {
    return lab.nodes().stream().map(NodeName::text).toList();
  }

  private void down() {
    program().run(call("down", List.of())).exits(0);
  }

  @Override
  public void close() {
    if (!lab.isKept()) {
      down();
    }
  }
}

package io.cairn.lab.scenario;

import io.cairn.lab.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The nodes on which a fixture is built and its scenarios run. */
sealed interface Testbed extends AutoCloseable permits FixtureLab, IsolatedTestbed {
  static Testbed of(Fixture fixture, boolean isKept) {
    FixtureLab lab = new FixtureLab(fixture, isKept);
    if (!fixture.isIsolated()) {
      return lab;
    }
    return fixture.meets("cloud") ? new FixtureCloud(lab) : new FixtureServers(lab);
  }

  Fixture fixture();

  /** The cluster file. */
  Path file();

  Program program();

  Program patientProgram();

  /** The command line that runs Cairn on these nodes. */
  List<String> cairn(List<String> arguments);

  /** The command line that runs a script as root on a node. */
  List<String> ssh(String node, String script);

  /** The command line that runs a script beside the cluster file. */
  List<String> local(String script);

  default Program.CommandResult on(String node, String script) {
    return program().run(ssh(node, script));
  }

  FixtureLab.Build build() throws IOException;

  void play(Scenario scenario) throws IOException;

  void saveJournals(String name) throws IOException;

  void powerOffAll() throws IOException;

  @Override
  void close() throws IOException;
}

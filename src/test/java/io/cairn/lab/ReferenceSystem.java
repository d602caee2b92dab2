package io.cairn.lab;

import io.cairn.engine.Stack;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A file of examples/reference in the lab, with the checks that every such system has to pass. */
final class ReferenceSystem {
  private final Program program;

  ReferenceSystem(String name) throws IOException {
    program = Program.ofCopy("examples/reference/" + name + ".yaml");
    // after a failure, -Dcairn.resume=true saves building the nodes again
    if (!Boolean.getBoolean("cairn.resume")) {
      program.cairn("lab", "down").exits(0);
    }
  }

  Program program() {
    return program;
  }

  /** Runs a command against the lab without a question, and expects it to succeed. */
  String run(String... command) {
    return program
        .cairn(
            Stream.concat(Stream.of(command), Stream.of("--yes", "--lab")).toArray(String[]::new))
        .exits(0)
        .text();
  }

  String on(String node, String script) {
    return program.on(node, script).exits(0).text();
  }

  /** Runs the script until it succeeds. */
  void awaitOn(String node, String script) {
    on(node, "until %s; do sleep 3; done".formatted(script));
  }

  void assertSettled() throws IOException {
    program.awaitHealthy(cluster().name().text());
    program.cairn("plan", "--lab").exits(0);
  }

  void power(String state, List<String> nodes) {
    nodes.forEach(node -> program.cairn("lab", "power", state, node).exits(0));
  }

  /** Cuts the power of all nodes; the cluster has to come back without a command. */
  void blackout() throws IOException {
    power("off", cluster().nodes().keySet().stream().map(NodeName::text).toList());
    program.cairn("lab", "up", "--no-apply").exits(0);
    assertSettled();
  }

  String text() throws IOException {
    return Files.readString(Path.of(program.file()));
  }

  /** Replaces the cluster file. */
  void declare(String text) throws IOException {
    Files.writeString(Path.of(program.file()), text);
  }

  private Cluster cluster() throws IOException {
    return Stack.file(text()).context().cluster();
  }
}

package io.cairn.engine.service;

import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Action;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Service;
import io.cairn.plan.Plan;
import io.cairn.shell.Shell;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A node for the real probe and scripts of a service's files: see files-node.sh. */
final class FilesNode {
  /** The text of the workstation's file {@code key}. */
  static final String SECRET = "hunter2";

  private final Path directory;
  private String node = Shell.resource(FilesNode.class, "files-node.sh");
  private String ready = "";

  FilesNode(Path directory) {
    this.directory = directory;
  }

  /** Adds to the node's history, which each run repeats in a new scratch system. */
  void after(String script) {
    node += "{\n" + script + "\n} > /dev/null 2>&1\n";
  }

  /** Adds an apply of these files to the node's history. */
  void afterApplying(String files) {
    after(script(steps(stack(files, "active"), "n1")));
  }

  void declareReady() {
    ready = "  ready: ask now\n";
  }

  String run(String script) {
    return new ScratchRoot(directory).run(node + script);
  }

  Stack stack(String files, String unitState) {
    Stack stack =
        Stack.of(
                """
                r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                data: { type: ext4, over: r0, mount: /srv/cairn-test }
                app:
                  type: service
                  over: data
                  unit: app
                """
                    + ready
                    + "  files:\n"
                    + files.indent(4),
                name ->
                    name.equals("key")
                        ? new LocalFiles.Bytes(
                            ByteBuffer.wrap(SECRET.getBytes(StandardCharsets.UTF_8)))
                        : LocalFiles.NONE.read(name))
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(new ServiceEngine());
    String reply = run(probe(stack));
    stack
        .node("n1")
        .reply("service-files:app", reply)
        .reply("service:app", "unit " + unitState + "\n");
    stack.node("n2").reply("service-files:app", reply).reply("service:app", "unit inactive\n");
    return stack;
  }

  private static String probe(Stack stack) {
    return "(set +eu\n" + FileChanges.probe((Service) stack.layer("app")).script() + "\n)\n";
  }

  static Plan plan(Stack stack) {
    return Plan.of(new ServiceEngine().plan(stack.context()));
  }

  static List<Step> steps(Stack stack, String node) {
    return plan(stack).steps().stream()
        .filter(step -> step.id().matches("app/(files|secret-\\d|record-secrets)@" + node))
        .toList();
  }

  static String script(List<Step> steps) {
    StringBuilder script = new StringBuilder();
    for (Step step : steps) {
      String commands =
          step.commands().stream().map(Command::toShell).collect(Collectors.joining("\n"));
      String input = step.action() instanceof Action.Upload upload ? upload.secret().input() : "";
      script.append(
          "echo %s | sh -eu -c %s || echo failed\n"
              .formatted(Shell.quote(input), Shell.quote(commands)));
    }
    return script.toString();
  }

  String apply(Stack stack, String on, String then) {
    return run(script(steps(stack, on)) + then);
  }
}

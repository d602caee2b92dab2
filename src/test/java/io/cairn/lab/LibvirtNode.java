package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.Unprivileged;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.machine.VmEngine;
import io.cairn.graph.name.NodeName;
import io.cairn.lab.Program.CommandResult;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * A node with the real libvirt and QEMU in namespaces of this computer (node.sh), on which the
 * probes and steps of the VM engine run unchanged. Only systemd and the disk below /srv/vms are
 * imitated.
 */
final class LibvirtNode implements AutoCloseable {
  static final NodeName NAME = new NodeName("n1");
  static final VmEngine ENGINE = new VmEngine();

  private static final String FUNCTIONS =
      """
      progress() { echo "$*"; }
      unit() { enabled=enabled result=success active=inactive; [ ! -e "/run/$1.active" ] || active=active; }
      """;

  private final Process namespaces;
  private final long init;
  private final Program shell;

  /** Its /srv is the directory srv in that one. */
  LibvirtNode(Path work) throws IOException {
    shell = new Program(work, "");
    namespaces =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--uts",
                "--ipc",
                "--kill-child",
                "sh",
                GuestImages.SCRIPTS.resolve("node.sh").toString(),
                GuestImages.node().toString(),
                work.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertThat(namespaces.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
    init = namespaces.children().findAny().orElseThrow().pid();
  }

  /** Runs that shell as root. */
  CommandResult run(String script) {
    return shell.run(
        List.of(
            "nsenter",
            "--all",
            "--target=" + init,
            "env",
            "--ignore-environment",
            "LC_ALL=C",
            "PATH=/usr/local/bin:/usr/sbin:/usr/bin",
            "sh",
            "-c",
            FUNCTIONS + script));
  }

  /** Asks the node what the engine wants to know about that cluster file. */
  Context survey(String file) {
    Stack stack = Stack.file(file).with(new FileSystemEngine()).with(ENGINE);
    Stack.NodeFactsBuilder facts =
        stack.node(NAME.text()).disk("/dev/vdb", "16G").mount("/srv/vms", "/dev/vdb", "ext4", "rw");
    facts.link("/dev/disk/by-id/virtio-vms", "/dev/vdb");
    for (Probe probe : ENGINE.probes(stack.context().cluster(), NAME)) {
      CommandResult said = run(probe.script());
      facts.reply(probe.name(), new Reply(said.exit(), said.text(), ""));
    }
    return stack.context();
  }

  /** Runs the steps in that order, and returns their IDs. */
  List<String> run(List<Step> steps) {
    steps.forEach(step -> run("set -eu\n" + Unprivileged.script(step)).exits(0));
    return Stack.ids(steps);
  }

  /** With process 1 all others end. */
  @Override
  public void close() throws IOException {
    namespaces.getOutputStream().close();
    namespaces.onExit().join();
  }
}

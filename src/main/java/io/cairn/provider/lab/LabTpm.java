package io.cairn.provider.lab;

import io.cairn.graph.Sha256;
import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.LocalCommand;
import io.cairn.provider.lab.local.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The TPM of a lab VM (swtpm(8); QEMU, docs/specs/tpm.rst). Its state is in the node's directory,
 * and its process ends with QEMU's.
 */
record LabTpm(LabDirectory lab, NodeName node) {
  private static final String DEVICE = "tpm-tis,tpmdev=tpm";

  private Path state() {
    return lab.node(node).path().resolve("tpm");
  }

  private Path socket() {
    return lab.sockets().resolve("tpm-" + Sha256.hex(node.text()).substring(0, 12));
  }

  /** Whether a VM with those QEMU arguments has a TPM. */
  static boolean isIn(List<String> arguments) {
    return arguments.contains(DEVICE);
  }

  List<String> arguments() {
    return List.of(
        "-chardev",
        "socket,id=tpm,path=" + QemuMachine.option(socket()),
        "-tpmdev",
        "emulator,id=tpm,chardev=tpm",
        "-device",
        DEVICE);
  }

  /** Starts QEMU, and before it the TPM if the arguments have one. */
  void startWith(List<String> qemu) throws IOException {
    if (isIn(qemu)) {
      start();
    }
    try {
      new LocalCommand(qemu).require("start " + node);
    } catch (LabFailure e) {
      Processes.naming(state()).end();
      throw e;
    }
  }

  // the process is named after its directory, so that it can be found
  private void start() throws IOException {
    Processes.naming(state()).end();
    Files.createDirectories(state());
    Files.deleteIfExists(socket());
    LocalCommand.of(
            "bash",
            "-c",
            "exec -a \"$0\" swtpm \"$@\"",
            state().resolve("swtpm").toString(),
            "socket",
            "--tpm2",
            "--daemon",
            "--terminate",
            "--tpmstate",
            "dir=" + state(),
            "--ctrl",
            "type=unixio,path=" + socket())
        .require("start the TPM of " + node);
  }
}

package io.cairn.provider.lab;

import io.cairn.provider.lab.local.Directories;
import io.cairn.provider.lab.local.LocalCommand;
import io.cairn.provider.lab.local.Processes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** The replacement of a node in a running lab by a new server, on the same switch ports. */
record NewServer(LabDirectory lab, LabVmSpec vm, SavedState state, Consumer<String> progress) {

  /** Replaces the old VM, running or not; after an interruption it starts over. */
  void take() throws IOException {
    Instant start = Instant.now();
    LabDirectory.NodeDirectory files = lab.node(vm.name());
    Processes.of(files.path()).end();
    Directories.remove(files.path());
    new LabNode(lab, vm, state).create();
    progress.accept(
        "%s is a new server after %d s; its new host key is in the lab's known hosts: %s"
            .formatted(
                vm.name(), Duration.between(start, Instant.now()).toSeconds(), fingerprint(files)));
  }

  private static String fingerprint(LabDirectory.NodeDirectory files) {
    String[] words =
        LocalCommand.of("ssh-keygen", "-l", "-f", files.publicHostKey().toString())
            .require("read the host key of the new server")
            .split(" ");
    return words.length > 1 ? words[1] : String.join(" ", words);
  }
}

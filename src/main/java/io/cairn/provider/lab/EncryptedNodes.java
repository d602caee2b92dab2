package io.cairn.provider.lab;

import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Gives lab VMs what encrypted layers need and the image lacks: packages, and a TPM. */
record EncryptedNodes(
    LabPaths places, LabDirectory lab, NodePower power, Consumer<String> progress) {
  /** The packages that the image's own archive does not have. */
  static final Set<String> PACKAGES =
      Set.of("cryptsetup-bin", "clevis", "clevis-tpm2", "tang-common");

  static boolean needsTpm(List<Layer> layers) {
    return Luks.among(layers).stream().anyMatch(layer -> layer.unlock() instanceof Luks.Tpm);
  }

  /** The packages that the node's offline mirror must offer. */
  static List<String> packages(NodeName node, Cluster cluster) {
    return Luks.among(cluster.bottomUpOn(node)).isEmpty() && Luks.servedBy(node, cluster).isEmpty()
        ? List.of()
        : PACKAGES.stream().sorted().toList();
  }

  /** Prepares a running node, once. */
  void prepare(NodeName node, Cluster cluster) throws IOException {
    LabDirectory.NodeDirectory files = lab.node(node);
    Path fetched = files.path().resolve("has-luks-packages");
    if (!packages(node, cluster).isEmpty() && !Files.exists(fetched)) {
      // a fetch replaces the index of the one before
      List<String> arguments =
          new ArrayList<>(
              ComposeNodes.of(cluster).contains(node)
                  ? ComposeNodes.APT_ARGUMENTS
                  : List.of("install", "--no-upgrade"));
      arguments.addAll(packages(node, cluster));
      new OfflineMirror(places, lab, progress)
          .fetch(node, Release.of(cluster.lab().system()).suite(), arguments);
      run(node, "apt-get --quiet=2 update && sync");
      Files.writeString(fetched, "");
    }
    // a TPM cannot be hot-plugged
    if (needsTpm(cluster.bottomUpOn(node)) && !LabTpm.isIn(Files.readAllLines(files.boot()))) {
      run(node, "sync");
      power.cut(node);
      Files.write(files.boot(), new LabTpm(lab, node).arguments(), StandardOpenOption.APPEND);
      power.boot(node);
    }
  }

  private void run(NodeName node, String script) {
    LocalCommand.of(
            "timeout", "600", "ssh", "-F", lab.sshConfig().toString(), "--", node.text(), script)
        .require("prepare " + node + " for encryption");
  }
}

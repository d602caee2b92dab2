package io.cairn.provider.lab;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Tunnel;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Installs WireGuard's tools on new lab VMs; the image's own archive lacks them. */
record TunnelNodes(LabPaths places, LabDirectory lab, Consumer<String> progress) {
  private static final String INSTALL =
      "apt-get --quiet=2 update && DEBIAN_FRONTEND=noninteractive apt-get --quiet=2 --no-install-recommends install "
          + Tunnel.PACKAGE
          + " && sync";

  /** Does nothing on a node without a tunnel. */
  void prepare(Cluster cluster, NodeName node) throws IOException {
    if (cluster.tunnelsOn(node).isEmpty()) {
      return;
    }
    new OfflineMirror(places, lab, progress)
        .fetch(
            node,
            Release.of(cluster.lab().system()).suite(),
            List.of("install", "--no-upgrade", Tunnel.PACKAGE));
    LocalCommand.of(
            "timeout", "600", "ssh", "-F", lab.sshConfig().toString(), "--", node.text(), INSTALL)
        .require("install WireGuard on " + node);
  }
}

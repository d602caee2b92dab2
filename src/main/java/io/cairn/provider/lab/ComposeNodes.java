package io.cairn.provider.lab;

import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.local.LocalCommand;
import io.cairn.provider.lab.local.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;

/** Gives the nodes of Compose applications Docker's packages, and the lab's registry as mirror. */
record ComposeNodes(LabPaths places, LabDirectory lab, Consumer<String> progress) {
  static final List<String> APT_ARGUMENTS =
      List.of(
          "install",
          "--no-upgrade",
          "docker.io",
          "docker-cli",
          "docker-compose",
          "passt",
          "jq",
          "apparmor",
          "ca-certificates");

  private static final String CONFIGURE =
      """
      set -e
      mkdir -p /etc/docker
      echo '{"registry-mirrors": ["http://%1$s"], "insecure-registries": ["%1$s"]}' > /etc/docker/daemon.json
      apt-get --quiet=2 update
      sync"""
          .formatted(LabRegistry.ADDRESS);

  /** The nodes that can run a Compose application. */
  static List<NodeName> of(Cluster cluster) {
    if (Release.of(cluster.lab().system()) == Release.DEBIAN_12) {
      return List.of();
    }
    return cluster.bottomUp().stream()
        .filter(ComposeApp.class::isInstance)
        .flatMap(layer -> cluster.nodesOf(layer).stream())
        .distinct()
        .toList();
  }

  /** Starts the registry and prepares the nodes, if the cluster has a Compose application. */
  void up(Cluster cluster) throws IOException {
    List<NodeName> nodes = of(cluster);
    if (!nodes.isEmpty()) {
      LabRegistry registry = new LabRegistry(lab);
      if (!registry.exists()) {
        registry.create(new RegistryStore(places.images(), progress).directory());
      }
      registry.start();
      Parallel.run(nodes, this::prepare);
    }
  }

  /** Prepares a running node, once. */
  void prepare(NodeName node) throws IOException {
    if (Files.exists(lab.node(node).usesRegistry())) {
      return;
    }
    new OfflineMirror(places, lab, progress).fetch(node, Release.DEBIAN_13.suite(), APT_ARGUMENTS);
    LocalCommand.of(
            "timeout", "600", "ssh", "-F", lab.sshConfig().toString(), "--", node.text(), CONFIGURE)
        .require("configure the registry on " + node);
    Files.writeString(lab.node(node).usesRegistry(), "");
  }
}

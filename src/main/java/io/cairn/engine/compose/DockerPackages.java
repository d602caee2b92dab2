package io.cairn.engine.compose;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The installation of Docker on a node. */
final class DockerPackages {
  private DockerPackages() {}

  static Optional<Step> install(List<ComposeApp> layers, NodeName node, NodeFacts facts) {
    List<String> missing = ComposeFacts.missingPackages(facts);
    if (layers.isEmpty() || missing.isEmpty()) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.node("docker", "install", node)
            .says("Install " + String.join(", ", missing), "Compose applications need them")
            .needs(NodeCondition.PACKAGES.on(node));
    // The package's own daemon would set the FORWARD policy to DROP, and cut off guests on bridges
    // (docs.docker.com, "Packet filtering and firewalls"). One that is there already is left alone.
    if (missing.contains("docker.io")) {
      step.runs(
          Command.exec(
              "systemctl", "mask", "--quiet", "--root=/", "docker.service", "docker.socket"));
    }
    step.runs(
        Command.script(
            String.join(
                "\n",
                AptCommands.PATIENTLY,
                AptCommands.REPAIR,
                AptCommands.installing(missing, "--no-remove"))));
    layers.forEach(layer -> step.provides(LayerCondition.INSTALLED.of(layer.name(), node)));
    return Optional.of(step.build());
  }
}

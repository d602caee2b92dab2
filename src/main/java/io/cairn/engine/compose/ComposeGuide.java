package io.cairn.engine.compose;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record ComposeGuide(ComposeFiles files) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of(
        "The images and the volumes are in "
            + files.root()
            + ". An update needs space for the old and the new images.");
  }

  @Override
  public List<String> failure() {
    return List.of(
        "A container that has died or is unhealthy is a failure. With `failover: automatic`, Pacemaker then restarts the application, and then moves it. The images are on its storage, so no start needs a registry.");
  }

  @Override
  public List<Use> looking() {
    return List.of(new Use(files.command() + " compose ps", "lists the containers"));
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(new KeptName("gives its name to its volumes"));
  }
}

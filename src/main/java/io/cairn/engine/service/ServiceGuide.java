package io.cairn.engine.service;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.Below;
import io.cairn.graph.Service;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record ServiceGuide(Service layer) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of("Cairn sets no limit on the data that the service writes.");
  }

  @Override
  public List<String> failure() {
    if (layer.over() instanceof Below.Undeclared) {
      return List.of(
          layer.unit()
              + " decides about restarts. `cairn status` shows a failed service, and a floating IP over it moves to a healthy node.");
    }
    return List.of(
        "With `failover: automatic`, Pacemaker restarts a failed service, and then moves it. Otherwise "
            + layer.unit()
            + " decides about restarts. `cairn status` shows a failed service.");
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(KeptName.WITHOUT_DATA);
  }
}

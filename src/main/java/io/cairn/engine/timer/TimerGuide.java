package io.cairn.engine.timer;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.Timer;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record TimerGuide(Timer layer) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of("A timer stores only the time and the result of its last run.");
  }

  @Override
  public List<String> failure() {
    return List.of(
        "A failed or interrupted run is a warning in `cairn status`, and an alert. It is not repeated, and never causes a restart or a failover.");
  }

  @Override
  public List<Use> looking() {
    return List.of(new Use("journalctl --unit=" + layer.jobUnit(), "shows the job's output"));
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(KeptName.WITHOUT_DATA);
  }
}

package io.cairn.engine.compose;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.graph.Layer;
import java.util.List;

/** The snapshot of an application's storage before an update. */
public sealed interface UpdateSnapshot {
  /** The steps that take it, in their order. */
  record Taken(SnapshotName name, List<Step> steps) implements UpdateSnapshot {
    public Taken {
      steps = List.copyOf(steps);
    }
  }

  /** No snapshot, with the reason as a sentence. */
  record Omitted(String why) implements UpdateSnapshot {}

  /** The planner of such snapshots, which needs the LVM and DRBD engines. */
  @FunctionalInterface
  interface Source {
    UpdateSnapshot of(Layer storage, Context context);
  }
}

package io.cairn.graph;

import io.cairn.graph.policy.Rehearsal;
import java.util.Optional;

/** A layer that runs the user's own programs, which may be slow to start and to stop. */
public sealed interface Timed extends TopLayer permits Guest, Application {
  Timeouts timeouts();

  Optional<Rehearsal> rehearsal();
}

package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** A file system that a hand-over fills before it is mounted. */
public record NewFileSystem(FileSystem layer, NodeName node, Context context) {
  /** Empty if the device has a file system. */
  public Optional<Step> creation() {
    return context
        .facts(node)
        .map(FileSystemFacts::of)
        .flatMap(facts -> new FileSystemPlanner(layer, node, context, facts).create());
  }

  public Guard exists() {
    return FileSystemGuards.of(layer, node, context).isOurs();
  }
}

package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** Code shared by the engines that start a workload from its backup as a restore test. */
public final class RestoreCheck {
  private RestoreCheck() {}

  /**
   * The step that installs the test script on a node; empty if it is installed.
   *
   * @param what the kind of workload, in the plural
   */
  public static Optional<Step> install(
      String engine, String what, ManagedFile script, NodeName node, NodeFacts facts) {
    return script.isIn(facts)
        ? Optional.empty()
        : Optional.of(
            Step.node(engine, "trial", node)
                .says("Install the restore test for " + what, script.path() + " is not as declared")
                .runs(Command.put(script))
                .needs(NodeCondition.PACKAGES.on(node))
                .build());
  }
}

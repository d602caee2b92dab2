package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.plan.LvmConfig;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/**
 * The autoextend setting for thick snapshots (lvm.conf(5), {@code
 * activation/snapshot_autoextend_threshold}). It applies to the whole node; no volume has its own.
 */
public record SnapshotAutoextend(NodeName node, Context context) {
  private static final int NEVER = 100;

  private Optional<Integer> threshold() {
    return context
        .facts(node)
        .flatMap(facts -> LvmFacts.of(facts).settings().found())
        .flatMap(settings -> settings.number("snapshot_autoextend_threshold"));
  }

  /** Whether autoextend is known to be off, which is the default. */
  boolean isOff() {
    return threshold().filter(percent -> percent >= NEVER).isPresent();
  }

  /** Enables autoextend, if it is off. */
  public Optional<Step> allow() {
    if (threshold().filter(percent -> percent < NEVER).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("lvm", "let-snapshots-grow", node)
            .says(
                "Enable automatic extension of LVM snapshots",
                "with the node's current setting, a snapshot that fills up becomes invalid")
            .runs(Command.put(LvmConfig.growingSnapshots()))
            .check(isInForce())
            .build());
  }

  private static Guard isInForce() {
    return Guard.that(
        "LVM extends snapshots automatically",
        """
        seen=$(LVM_SUPPRESS_FD_WARNINGS=1 lvmconfig --typeconfig full activation/snapshot_autoextend_threshold)
        [ "${seen#*=}" -lt %d ] || { echo "lvmconfig reports $seen"; exit 1; }"""
            .formatted(NEVER));
  }
}

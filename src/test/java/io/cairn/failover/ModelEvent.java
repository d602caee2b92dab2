package io.cairn.failover;

import io.cairn.drill.SequenceEvent;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Something that can happen to one node.
 *
 * @param drill the same event for {@code cairn drill --replay}; empty if the cluster or a printed
 *     command causes it
 */
record ModelEvent(
    String text,
    Cause cause,
    Optional<SequenceEvent> drill,
    int node,
    BiPredicate<ModelWorld, ModelNode> condition,
    BiConsumer<ModelWorld, ModelNode> effect) {
  enum Cause {
    /** The cluster's reaction, after any delay. */
    CLUSTER,
    /** The end of a wait of minutes. */
    TIMER,
    /** A repair, or a command that status prints once all is repaired. */
    REPAIR,
    /**
     * {@code cairn failover}, or a rebuild: it counts as no fault, and no recovery may depend on
     * it.
     */
    TAKEOVER,
    /** A failure, or planned work. The depth of a search counts these. */
    FAULT
  }

  boolean isPossible(ModelWorld world) {
    return condition.test(world, world.nodes.get(node));
  }

  ModelWorld after(ModelWorld before) {
    ModelWorld world = before.copy();
    effect.accept(world, world.nodes.get(node));
    world.afterEvent();
    return world;
  }
}

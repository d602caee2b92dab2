package io.cairn.contract;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Layer;
import io.cairn.graph.Neighbors;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A use of a declared layer's device, as a node with {@link OmittedLayers} shows it. The checks
 * that protect a layer from changes below it know only the declared ones. The caller knows that no
 * declared layer accounts for the use.
 *
 * @param words as in {@code mounted at /srv}
 */
public record OmittedUser(Layer lower, NodeName node, String words) {
  /** The first use on any node. */
  public static Optional<OmittedUser> of(Layer lower, Context context) {
    return all(lower, context, OmittedUser::uses).findFirst();
  }

  /** An omitted DRBD resource whose metadata is at the end of that layer's device. */
  public static Optional<OmittedUser> resourceOver(Layer layer, Context context) {
    Neighbors neighbors = Neighbors.in(context.cluster());
    return Stream.concat(Stream.of(layer), neighbors.intermediates(layer).stream())
        .filter(lower -> context.cluster().above(lower).isEmpty())
        .flatMap(
            lower ->
                all(lower, context, (facts, device) -> facts.blocks().drbdUsers(device).stream()))
        .findFirst();
  }

  /** The error for a plan that moves the end of such a device, unknown to the resource. */
  public static Optional<Finding> outgrownBy(List<Step> steps, Context context) {
    if (OmittedLayers.onAnyNode(context).resources().findAny().isEmpty()) {
      return Optional.empty();
    }
    return steps.stream()
        .flatMap(
            step ->
                context.cluster().bottomUpOn(step.node()).stream()
                    .filter(
                        layer ->
                            step.provides().contains(Condition.grown(layer.name(), step.node()))))
        .flatMap(layer -> resourceOver(layer, context).stream())
        .findFirst()
        .map(user -> user.refusal("The device would grow, and DRBD would not find its metadata."));
  }

  private static Stream<OmittedUser> all(
      Layer lower,
      Context context,
      BiFunction<NodeFacts, BlockDevices.Device, Stream<String>> uses) {
    return context.cluster().nodesOf(lower).stream()
        .filter(node -> !OmittedLayers.on(node, context).units().isEmpty())
        .flatMap(
            node ->
                device(lower, node, context).stream()
                    .flatMap(device -> uses.apply(context.facts(node).orElseThrow(), device))
                    .map(use -> new OmittedUser(lower, node, use)));
  }

  private static Optional<BlockDevices.Device> device(Layer lower, NodeName node, Context context) {
    BlockDevices blocks = context.facts(node).orElseThrow().blocks();
    return context
        .engines()
        .of(lower, BlockProvider.class)
        .flatMap(engine -> engine.device(lower, node, context))
        .flatMap(blocks::at);
  }

  private static Stream<String> uses(NodeFacts facts, BlockDevices.Device device) {
    return Stream.concat(facts.blocks().users(device).stream(), facts.writers(device).stream());
  }

  /** As in {@code vol is in use on node1 (mounted at /srv)}. */
  public String sentence() {
    return "%s is in use on %s (%s)".formatted(lower.name(), node, words);
  }

  public Finding refusal(String why) {
    return Finding.error(Code.NODE_OMISSION_REFUSED)
        .at(Location.on(node, lower.name()))
        .saw(words, "that layer in the cluster file")
        .because(why, OmittedLayers.CORRECTION);
  }
}

package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.pacemaker.ManualTakeover;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The takeover of one resource by a surviving node, with the layers over it up to the next
 * resource.
 *
 * @param rivals the nodes that could be primary, and must be dead
 * @param peer the state of the peer
 */
record ResourceTakeover(Drbd resource, NodeName to, List<NodeName> rivals, Peer peer) {
  private static final DrbdEngine DRBD = new DrbdEngine();

  /** The state of the resource's peer. */
  enum Peer {
    /** The peer is dead, as is every node that could be primary. */
    DEAD,
    /**
     * The peer answers and is secondary. The resource is connected, so DRBD itself prevents two
     * primaries.
     */
    CONSENTS
  }

  ResourceTakeover {
    rivals = List.copyOf(rivals);
  }

  /** The takeovers that make the resource active on that node, lowest first. */
  static List<ResourceTakeover> all(Context context, Drbd base, NodeName to) {
    List<ResourceTakeover> all = new ArrayList<>();
    DrbdGroup group = context.cluster().groupOf(base);
    for (Layer layer : group.hasSeveral() ? group.members() : context.cluster().downFrom(base)) {
      if (layer instanceof Drbd drbd
          && context.cluster().nodesOf(drbd).contains(to)
          && (!ResourceRelocation.primaries(context, drbd).contains(to)
              || DRBD.awaitsFencing(drbd, to, context))) {
        all.add(of(context, drbd, to));
      }
    }
    return List.copyOf(all);
  }

  private static ResourceTakeover of(Context context, Drbd resource, NodeName to) {
    List<NodeName> rivals = new ArrayList<>(context.cluster().nodesOf(resource));
    rivals.remove(to);
    List<NodeName> pair = pair(resource, context.cluster());
    if (!pair.contains(to)) {
      return new ResourceTakeover(resource, to, rivals, Peer.DEAD);
    }
    // the pair's other node cannot be primary without the lower resource
    rivals.removeAll(pair);
    boolean consents =
        rivals.stream()
            .allMatch(
                far ->
                    context.facts(far).isPresent()
                        && !ResourceRelocation.primaries(context, resource).contains(far)
                        && !DRBD.lostDiskAsHolder(resource, far, context));
    return consents
        ? new ResourceTakeover(resource, to, List.of(), Peer.CONSENTS)
        : new ResourceTakeover(resource, to, rivals, Peer.DEAD);
  }

  private static List<NodeName> pair(Drbd resource, Cluster cluster) {
    return resource
        .pair()
        .map(pair -> cluster.nodesOf(cluster.layer(pair.lower())))
        .orElse(List.of());
  }

  /** The rivals that are alive. */
  Stream<NodeName> alive(Context context) {
    return rivals.stream().filter(context.observed()::isAlive);
  }

  /** The replica's state, if it is unusable without its peers. */
  Optional<String> unfit(Context context) {
    return peer == Peer.DEAD ? DRBD.unfitAlone(resource, to, context) : Optional.empty();
  }

  /** A stacked resource does not count on the pair, where it comes up with its lower resource. */
  boolean isDown(Context context) {
    return !pair(resource, context.cluster()).contains(to) && DRBD.isDown(resource, to, context);
  }

  /** Whether it is known that a rival continued without this replica. */
  boolean isStale(Context context) {
    return peer == Peer.DEAD
        && (DRBD.isOutdated(resource, to, context)
            || new ManualTakeover(context, to).isBanned(resource));
  }

  /** Whether a rival has taken over from this replica, which only the witness knows. */
  boolean wasOverruled(Context context) {
    return !isSuspended(context) && new WitnessBlock(context).contradicts(to, resource);
  }

  /** The advice for when that rival is alive. */
  String instead(Layer layer, NodeName alive, Context context) {
    if (context.facts(alive).isEmpty()) {
      return "Give Cairn SSH access to that node first: "
          + context.observed().unreachable().get(alive);
    }
    if (DRBD.lostDiskAsHolder(resource, alive, context)) {
      return "Attach the disk of %1$s again. Or power %1$s off, and run this again."
          .formatted(alive);
    }
    if (DRBD.awaitsFencing(resource, to, context)
        || (ResourceRelocation.primaries(context, resource).isEmpty()
            && context.cluster().failover(resource) == io.cairn.graph.policy.Failover.AUTOMATIC)) {
      return "Reconnect the replicas. Or power " + alive + " off, and run this again.";
    }
    List<NodeName> pair = pair(resource, context.cluster());
    boolean isOtherDead =
        pair.contains(alive) && !pair.stream().allMatch(context.observed()::isAlive);
    return isOtherDead
        ? "That node can take over: cairn failover " + layer.name() + " " + alive
        : "For a planned move: cairn move " + layer.name() + " " + to;
  }

  /** The plan of these takeovers. The layers of a group start after all its promotions. */
  static Plan plan(List<ResourceTakeover> takeovers, Context context) {
    ResourceTakeover first = takeovers.getFirst();
    boolean isGroup = context.cluster().groupOf(first.resource).hasSeveral();
    Plan plan = Plan.EMPTY;
    for (List<ResourceTakeover> together :
        isGroup ? List.of(takeovers) : takeovers.stream().map(List::of).toList()) {
      for (ResourceTakeover takeover : together) {
        plan = plan.then(takeover.promotion(context));
      }
      if (!together.stream().allMatch(takeover -> takeover.isSuspended(context))) {
        plan = plan.then(together.getFirst().upperLayers(context));
      }
    }
    return plan;
  }

  boolean isSuspended(Context context) {
    return DRBD.awaitsFencing(resource, to, context);
  }

  private Plan upperLayers(Context context) {
    List<Layer> over =
        context.cluster().movingWith(resource).stream()
            .filter(layer -> !(layer instanceof Drbd))
            .toList();
    return context.cluster().groupOf(resource).members().stream()
        .map(member -> new OmittedUnits(member, context).start(to))
        .reduce(Plan.of(ResourceRelocation.starts(context, over, to)), Plan::then);
  }

  private Plan promotion(Context context) {
    if (isSuspended(context)) {
      List<Command> ban = new ManualTakeover(context, to).banPeer(resource);
      return Plan.of(List.of(DRBD.resume(resource, to, ban, context)));
    }
    List<Step> promotion =
        switch (peer) {
          case CONSENTS -> context.start(resource, to);
          case DEAD -> DRBD.failoverStart(resource, to, context);
        };
    return ResourceRelocation.yielding(context, resource, to)
        .then(Plan.of(promotion))
        .then(Plan.of(new ManualTakeover(context, to).ban(resource)));
  }
}

package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.MemoryShortage;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.LastContact;
import io.cairn.engine.drbd.state.ReplicaHistory;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.pacemaker.ManualTakeover;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.Manual;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.plan.Plan;
import io.cairn.plan.TakeoverObstacles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The manual failover of a DRBD resource and its layers to a surviving node, when the nodes that
 * could be primary are dead.
 *
 * <p>Two nodes must never run the same workload, so it requires evidence: such a node answers
 * neither Cairn over SSH, nor the survivor on any declared address, nor DRBD. Without that evidence
 * only the operator's confirmation counts, and not even that if the node answers over SSH.
 */
public final class ManualFailover {
  private ManualFailover() {}

  /**
   * The operator's confirmations.
   *
   * @param dead the nodes that are powered off
   * @param dataLoss the resources whose writes that only the dead nodes have may be discarded
   */
  public record Word(Set<NodeName> dead, Set<Drbd> dataLoss) {
    public Word {
      dead = Set.copyOf(dead);
      dataLoss = Set.copyOf(dataLoss);
    }

    /**
     * An implicit lower resource has no name of its own in the file, and a service's name stands
     * for all its resources.
     */
    boolean givesUp(Drbd resource, Cluster cluster) {
      return dataLoss.stream()
          .anyMatch(
              one ->
                  cluster.groupOf(one).members().contains(resource)
                      || cluster.lowestOf(one).equals(resource));
    }
  }

  /** The result of planning, before anything is changed. */
  public sealed interface Feasibility
      permits Feasibility.Possible, Feasibility.AlreadyThere, Feasibility.NoProof, Refusal {
    /**
     * A feasible failover, with its plan.
     *
     * @param dead the nodes that could be primary if they were alive
     * @param grounds the evidence that they are dead
     * @param reach the time up to which the surviving replica has the dead nodes' writes; empty if
     *     unknown
     * @param toBlock the dead nodes that the witness should block first, if it can
     * @param doubts sentences about findings against the node; none of them prevents a failover
     */
    record Possible(
        Drbd base,
        List<NodeName> dead,
        NodeName to,
        List<String> grounds,
        Optional<LastContact> reach,
        Plan plan,
        List<NodeName> toBlock,
        List<String> doubts)
        implements Feasibility {
      public Possible {
        dead = List.copyOf(dead);
        grounds = List.copyOf(grounds);
        toBlock = List.copyOf(toBlock);
        doubts = List.copyOf(doubts);
      }

      /** The replication protocol that the dead nodes used. */
      public DrbdOptions.Protocol protocol() {
        return dead.stream()
            .map(node -> base.options().protocol().between(node, to))
            .min(Comparator.naturalOrder())
            .orElse(base.options().protocol().usual());
      }
    }

    /** The result when the resource is already active on that node. */
    record AlreadyThere(Drbd base, NodeName node) implements Feasibility {}

    /** A refusal for lack of evidence that the other node is dead; the operator can confirm it. */
    record NoProof(NodeName other, List<String> signsOfLife) implements Feasibility {}
  }

  /** Checks whether that node can take over the layer. */
  public static Feasibility plan(
      ClusterConnection site, Context context, Layer layer, NodeName to, Word word) {
    Optional<Drbd> found = context.cluster().mobility(layer).resource();
    if (found.isEmpty() || !context.cluster().nodesOf(found.get()).contains(to)) {
      return new Refusal(
          layer.name() + " has no replica on " + to + " that could take over.",
          "Name a layer over a DRBD resource, and one of its nodes.");
    }
    if (context.cluster().isSingle(found.get())) {
      return new Refusal(
          found.get().name() + " has no peer to take over from.", "To start it: cairn apply");
    }
    Drbd base = wanted(context, found.get());
    if (context.facts(to).isEmpty()) {
      return new Refusal(
          to + " does not answer: " + context.observed().unreachable().get(to),
          "Restore the connection to the node first.");
    }
    if (new ManualTakeover(context, to).isUnknown()) {
      return new Refusal(
          "Corosync or Pacemaker on " + to + " does not answer.",
          "Try again in a minute. If the problem persists, reboot " + to + ", and run this again.");
    }
    List<ResourceTakeover> takeovers = ResourceTakeover.all(context, base, to);
    if (takeovers.isEmpty()) {
      return new Feasibility.AlreadyThere(base, to);
    }
    Optional<NodeName> alive = takeovers.stream().flatMap(one -> one.alive(context)).findFirst();
    if (alive.isPresent()) {
      return new Refusal(
          alive.get()
              + " answers over SSH, so it is not dead; taking over now could cause a split brain.",
          takeovers.getFirst().instead(layer, alive.get(), context));
    }
    for (ResourceTakeover takeover : takeovers) {
      if (takeover.isDown(context)) {
        return down(takeover);
      }
      Optional<String> state = takeover.unfit(context);
      if (state.isPresent()) {
        return unfit(takeover, state.get());
      }
      if (takeover.isStale(context) && !word.givesUp(takeover.resource(), context.cluster())) {
        return stale(takeover, layer, context.cluster().groupOf(base));
      }
      if (takeover.wasOverruled(context) && !word.givesUp(takeover.resource(), context.cluster())) {
        return new Refusal(
            "the witness records that 'cairn failover' has taken over from %s, and no rejoin since."
                .formatted(to),
            bringBack(takeover.rivals(), layer, to));
      }
    }
    List<NodeName> missing = new ManualTakeover(context, to).missingForQuorum();
    Optional<NodeName> apart = missing.stream().filter(context.observed()::isAlive).findFirst();
    if (apart.isPresent()) {
      return new Refusal(
          "%s has no quorum, and %s is alive outside its partition.".formatted(to, apart.get()),
          "Repair the network between them, or power %s off.".formatted(apart.get()));
    }
    List<NodeName> dead =
        Stream.concat(takeovers.stream().flatMap(one -> one.rivals().stream()), missing.stream())
            .distinct()
            .toList();
    return judged(site, context, takeovers, dead, word);
  }

  private static Feasibility down(ResourceTakeover takeover) {
    LayerName name = takeover.resource().name();
    return new Refusal(
        "%s is down on %s, so the state of its replica is unknown.".formatted(name, takeover.to()),
        "Bring it up, and run this again. On %s:\n  systemctl restart %s"
            .formatted(takeover.to(), DrbdPaths.upUnit(name)));
  }

  private static Feasibility stale(ResourceTakeover takeover, Layer layer, DrbdGroup group) {
    String others = names(takeover.rivals());
    return new Refusal(
        "the replica of %s on %s is stale: %s continued without it.%s"
            .formatted(
                takeover.resource().name(),
                takeover.to(),
                others,
                group.hasSeveral() ? mixed(group) : ""),
        bringBack(takeover.rivals(), layer, takeover.to()));
  }

  private static Feasibility missedWrites(
      Drbd resource, NodeName to, List<NodeName> dead, ReplicaHistory history, DrbdGroup group) {
    return new Refusal(
        "the replica of %s on %s is stale: the node's kernel log shows that the resource was in use without it%s, and shows no resync since.%s"
            .formatted(
                resource.name(),
                to,
                history.lastContact().map(last -> " after " + last.at()).orElse(""),
                group.hasSeveral() ? mixed(group) : ""),
        bringBack(dead, resource, to));
  }

  private static String bringBack(List<NodeName> dead, Layer layer, NodeName to) {
    return """
   Bring %1$s back: it has the latest writes. If it is lost for good, discard them:
     cairn failover %2$s %3$s --accept-data-loss %2$s"""
        .formatted(names(dead), layer.name(), to);
  }

  private static String mixed(DrbdGroup group) {
    return " The replicas of %s may be from different points in time, which can corrupt a database."
        .formatted(group.names());
  }

  private static Feasibility lostAtDifferentTimes(
      GroupContact contact, NodeName to, List<NodeName> dead) {
    return new Refusal(
        "the resources on %s are not known to have lost their peer at the same time (%s).%s"
            .formatted(to, contact.text(), mixed(contact.group())),
        """
        Bring %s back: it has the latest writes. If it is lost for good, restore a backup, or check the data after:
          cairn failover %2$s %3$s --accept-data-loss %2$s"""
            .formatted(names(dead), contact.group().first().name(), to));
  }

  private static String names(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::text).collect(Collectors.joining(" or "));
  }

  private static Feasibility unfit(ResourceTakeover takeover, String state) {
    String others = names(takeover.rivals());
    return new Refusal(
        "the replica of %s on %s is %s: its data is inconsistent or outdated."
            .formatted(takeover.resource().name(), takeover.to(), state),
        """
        Bring %s back, or move its disks to another server: they hold the latest data. If it is lost for good, \
        there may be a snapshot of the replica from before the resync:
          %s"""
            .formatted(others, Manual.SOURCE_DIED));
  }

  /**
   * The stacked resource is taken over with its lower resource, unless it is active on the third
   * node.
   */
  private static Drbd wanted(Context context, Drbd base) {
    return context
        .cluster()
        .thirdCopyOf(base)
        .filter(upper -> ResourceRelocation.primaries(context, upper).isEmpty())
        .orElse(base);
  }

  private static Feasibility judged(
      ClusterConnection site,
      Context context,
      List<ResourceTakeover> takeovers,
      List<NodeName> dead,
      Word word) {
    NodeName to = takeovers.getFirst().to();
    List<String> grounds = new ArrayList<>();
    for (NodeName other : dead) {
      String whose = dead.size() == 1 ? "it" : other.text();
      grounds.add(
          whose + " does not answer over SSH: " + context.observed().unreachable().get(other));
      SignsOfLife signs = SignsOfLife.of(site, context.cluster(), other, to);
      grounds.addAll(signs.silent());
      boolean said = word.dead().contains(other);
      if (!signs.alive().isEmpty() && !said) {
        return new Feasibility.NoProof(other, signs.alive());
      }
      if (!said
          && takeovers.stream()
              .anyMatch(
                  each ->
                      new ReplicationLink(context.cluster(), each.resource())
                          .isRoutedBetween(other, to))) {
        return new Feasibility.NoProof(
            other, List.of("a broken link between the sites would be just as silent"));
      }
      if (said) {
        grounds.add("you say that " + whose + " is dead");
      }
    }
    List<Drbd> resources = takeovers.stream().map(ResourceTakeover::resource).toList();
    List<Drbd> promoted =
        takeovers.stream()
            .filter(each -> !each.isSuspended(context))
            .map(ResourceTakeover::resource)
            .toList();
    Plan plan =
        Plan.of(
            new ManualTakeover(context, to)
                .steps(dead, resources, promoted, each -> word.givesUp(each, context.cluster())));
    DrbdGroup group = context.cluster().groupOf(resources.getFirst());
    Map<Drbd, ReplicaHistory> histories = new LinkedHashMap<>();
    for (Drbd member : group.members()) {
      ReplicaHistory history =
          site.ask(to, ReplicaHistory.question(member.name()))
              .map(ReplicaHistory::parse)
              .orElse(ReplicaHistory.UNKNOWN);
      if (history.status() == ReplicaHistory.Status.STALE
          && !dead.isEmpty()
          && !word.givesUp(member, context.cluster())) {
        return missedWrites(member, to, dead, history, group);
      }
      histories.put(member, history);
    }
    GroupContact contact = GroupContact.of(group, histories);
    if (needsSameContact(resources.getFirst(), to, context, word) && contact.differs()) {
      return lostAtDifferentTimes(contact, to, dead);
    }
    return new Feasibility.Possible(
        resources.getLast(),
        dead,
        to,
        grounds,
        contact.earliest(),
        plan.then(ResourceTakeover.plan(takeovers, context)),
        promoted.stream().anyMatch(new ManualTakeover(context, to)::manages)
            ? new WitnessBlock(context).unblocked(dead)
            : List.of(),
        doubts(context, resources.getLast(), to));
  }

  /** The rules of every engine run here, and a bug in one of them must not prevent a failover. */
  private static List<String> doubts(Context context, Drbd resource, NodeName to) {
    try {
      return Stream.concat(
              TakeoverObstacles.of(context).warnings(resource, to),
              new MemoryBudget(to, context)
                  .with(List.of(resource)).map(MemoryShortage::notice).stream())
          .toList();
    } catch (RuntimeException e) {
      return List.of(
          "The layers on %s were not checked: %s. This is a bug in Cairn.".formatted(to, e));
    }
  }

  /**
   * With automatic failover a primary bans its peer before it writes alone, and the ban decides.
   */
  private static boolean needsSameContact(Drbd resource, NodeName to, Context context, Word word) {
    Cluster cluster = context.cluster();
    return cluster.groupOf(resource).hasSeveral()
        && !new ManualTakeover(context, to).manages(resource)
        && !word.givesUp(resource, cluster);
  }
}

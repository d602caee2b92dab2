package io.cairn.view.explain;

import static io.cairn.view.explain.FailureWords.joined;

import io.cairn.contract.MemoryBudget;
import io.cairn.contract.MemoryShortage;
import io.cairn.diagnostic.Code;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Guest;
import io.cairn.graph.Layer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.view.explain.Consequence.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The effect of a failure on a DRBD resource and the layers over it. It follows "Failure scenarios"
 * in docs/high-availability.md.
 *
 * @param resource of three replicas, the stacked resource; of a group, the first member
 */
record ResourceOutage(Baseline baseline, PacemakerPrediction pacemaker, Drbd resource) {
  Optional<Consequence> of(Fault fault) {
    NodeName node = fault.node();
    boolean votes = isAutomatic() && pacemaker.votes(node);
    if (!nodes().contains(node) && !votes) {
      return Optional.empty();
    }
    // of two primaries, the one that survives
    Optional<NodeName> active =
        nodes().stream()
            .filter(each -> members().stream().allMatch(one -> baseline.isActive(one, each)))
            .min(Comparator.comparing(node::equals));
    if (active.isEmpty()) {
      return Optional.of(
          is(
              Outcome.UNCERTAIN,
              members().size() > 1
                  ? cluster().groupOf(resource).names()
                      + " are not primary on one node that answers."
                  : resource.name() + " is not primary on any node that answers."));
    }
    if (baseline
        .findings(Code.DRBD_IO_SUSPENDED)
        .anyMatch(
            finding ->
                members().stream().anyMatch(one -> finding.location().isOf(one.name()))
                    || finding.location().isOf(lower().name()))) {
      return Optional.of(is(Outcome.UNCERTAIN, "I/O is suspended already: resolve DRBD-45 first."));
    }
    return switch (fault) {
      case Fault.Crash _, Fault.Blackout _ ->
          Optional.of(
              active.get().equals(node) ? activeLost(fault) : otherLost(fault, active.get()));
      case Fault.Disk disk -> diskLost(disk, active.get());
      case Fault.Link link -> linkLost(link, active.get());
    };
  }

  private Consequence activeLost(Fault fault) {
    NodeName lost = fault.node();
    List<NodeName> left = currentWithout(lost);
    if (left.isEmpty()) {
      return is(Outcome.STOPS, "No other replica is known to be up to date.");
    }
    NodeName next = left.getFirst();
    Optional<MemoryShortage> shortage = budget(next).flatMap(it -> it.without(lost));
    return withShortage(failover(fault, left), shortage);
  }

  private Consequence failover(Fault fault, List<NodeName> left) {
    NodeName lost = fault.node();
    NodeName next = left.getFirst();
    String command = "Run `cairn failover %s %s`.".formatted(resource.name(), next) + warning(next);
    String afterwards = lostWrites(lost, next) + yielding(next) + replicas(left);
    if (!isManaged(lost) || !isManaged(next)) {
      return is(Outcome.MANUAL, "Failover to " + next + " is manual. " + command + afterwards);
    }
    return pacemaker
        .deadlock(fault)
        .map(
            why ->
                is(
                    Outcome.MANUAL,
                    "Nothing fails over, because " + why + ". " + command + afterwards))
        .orElseGet(
            () -> takeover(lost + " is fenced, and " + next + " takes over." + afterwards, next));
  }

  /** Empty without a survey: the file does not say how much memory a node has. */
  private Optional<MemoryBudget> budget(NodeName next) {
    return baseline.obstacles().map(all -> new MemoryBudget(next, all.context()));
  }

  private Consequence withShortage(Consequence takeover, Optional<MemoryShortage> shortage) {
    return shortage
        .filter(
            found ->
                found.off().isEmpty() || found.off().stream().anyMatch(takeover.layers()::contains))
        .map(
            found -> {
              Outcome atRisk =
                  takeover.outcome().isOutage() ? takeover.outcome() : Outcome.UNCERTAIN;
              return is(
                  found.off().isEmpty() ? atRisk : Outcome.STOPS,
                  takeover.text() + " " + found.notice());
            })
        .orElse(takeover);
  }

  /** The resources that leave a node with that disk. */
  private List<Drbd> over(Fault.Disk disk) {
    return baseline.impact(disk).holds().stream()
        .flatMap(layer -> cluster().upFrom(layer).stream())
        .filter(Drbd.class::isInstance)
        .map(Drbd.class::cast)
        .filter(each -> baseline.isActive(each, disk.node()))
        .toList();
  }

  private String warning(NodeName next) {
    return baseline
        .obstacles()
        .flatMap(all -> all.warnings(resource, next).findFirst())
        .map(" "::concat)
        .orElse("");
  }

  private Consequence takeover(String text, NodeName next) {
    return pacemaker
        .doubt(resource, next)
        .map(why -> is(Outcome.UNCERTAIN, next + " may not take over, because " + why + "."))
        .orElseGet(() -> is(Outcome.FAILOVER, text));
  }

  private Consequence otherLost(Fault fault, NodeName active) {
    NodeName lost = fault.node();
    List<NodeName> left =
        current().stream().filter(node -> !behind(lost, active).contains(node)).toList();
    if (left.isEmpty()) {
      return is(Outcome.STOPS, "No other replica is known to be up to date.");
    }
    if (!isManaged(active) || !pacemaker.votes(lost)) {
      return continues(active, "", left);
    }
    Optional<String> deadlock =
        isManaged(lost) || !pacemaker.keepsQuorum(lost)
            ? pacemaker.deadlock(fault)
            : Optional.empty();
    if (deadlock.isPresent()) {
      return is(
          Outcome.MANUAL,
          "%s cannot continue, because %s. Run `cairn failover %s %1$s`."
              .formatted(active, deadlock.get(), resource.name()));
    }
    if (isManaged(lost)) {
      boolean isVoteEnough =
          cluster().policy().witness().isPresent() && cluster().node(lost).fencing().watchdog();
      String until = isVoteEnough ? active + " has the witness's vote" : lost + " is fenced";
      return continues(active, " I/O is suspended until " + until + ".", left);
    }
    return pacemaker.hasSpareVote(lost)
        ? is(Outcome.CONTINUES, active + " stays active.")
        : is(
            Outcome.NO_REDUNDANCY,
            "%s stays active. Until %s is back, the failure of another node ends quorum."
                .formatted(active, lost));
  }

  private Optional<Consequence> diskLost(Fault.Disk disk, NodeName active) {
    NodeName node = disk.node();
    if (!nodes().contains(node)
        || replicasOn(node).stream().noneMatch(baseline.impact(disk).holds()::contains)) {
      return Optional.empty();
    }
    List<NodeName> left = currentWithout(node);
    if (left.isEmpty()) {
      return Optional.of(is(Outcome.STOPS, "No other replica is known to be up to date."));
    }
    if (!node.equals(active)) {
      return Optional.of(continues(active, "", left));
    }
    NodeName next = left.getFirst();
    if (isManaged(node) && !isManaged(next)) {
      return Optional.of(
          is(
              Outcome.UNCERTAIN,
              "Only the replica on " + next + " remains, and failover to it is manual."));
    }
    // DrbdConfig sets 'on-io-error detach'
    String served = "DRBD serves I/O from the replica on " + next;
    return Optional.of(
        isManaged(node)
            ? withShortage(
                takeover(
                    served + ", and the resource moves there." + yielding(next) + replicas(left),
                    next),
                budget(next).flatMap(it -> it.with(over(disk))))
            : continues(active, " " + served + ".", left));
  }

  private Optional<Consequence> linkLost(Fault.Link link, NodeName active) {
    NodeName node = link.node();
    if (isManaged(active) && pacemaker.isolates(link)) {
      return Optional.of(
          is(
              Outcome.UNCERTAIN,
              node
                  + " loses its last Corosync link, and a node must be fenced. The result depends on which node still reaches the witness or a fence device."));
    }
    if (isAutomatic() && pacemaker.isWitness(node) && link.cutsOff(cluster())) {
      return Optional.of(otherLost(new Fault.Crash(node, true), active));
    }
    if (!nodes().contains(node)) {
      return Optional.empty();
    }
    List<NodeName> cut = cutOff(link, active);
    List<NodeName> left = current().stream().filter(each -> !cut.contains(each)).toList();
    if (resource.isShared() && !cut.isEmpty()) {
      return Optional.of(
          is(
              Outcome.UNCERTAIN,
              "Two primaries cannot continue without replication: one of them must be fenced."));
    }
    if (left.isEmpty()) {
      return Optional.of(
          is(
              Outcome.STOPS,
              active
                  + " loses its connection to the last replica that is known to be up to date."));
    }
    boolean losesClients =
        cluster().movingWith(resource).stream().anyMatch(layer -> link.serves(layer, cluster()));
    if (losesClients && node.equals(active)) {
      return Optional.of(
          clientsLost(link, left.stream().filter(each -> !each.equals(node)).toList()));
    }
    if (!cut.isEmpty()) {
      return Optional.of(continues(active, " Replication to " + joined(cut) + " stops.", left));
    }
    return losesClients
        ? Optional.of(
            is(
                redundancy(currentWithout(node)),
                "%s stays active. Clients cannot reach %s.".formatted(active, node)))
        : Optional.empty();
  }

  private Consequence clientsLost(Fault.Link link, List<NodeName> others) {
    String lost = "Clients cannot reach " + link.node();
    if (others.isEmpty()) {
      return is(Outcome.STOPS, lost + ", and no other replica is then known to be up to date.");
    }
    NodeName next = others.getFirst();
    if (isManaged(link.node()) && isManaged(next)) {
      return isWatched(link)
          ? withShortage(
              takeover(lost + ", so the resource moves to " + next + "." + yielding(next), next),
              budget(next).flatMap(it -> it.without(link.node())))
          : is(
              Outcome.MANUAL,
              "%s, and neither can Cairn. Nothing fails over, because the resource has no floating IP, container or VM on this link. Power off %s; if %s does not take over then, run `cairn failover %s %3$s`."
                  .formatted(lost, link.node(), next, resource.name()));
    }
    return is(
        Outcome.MANUAL,
        cluster().node(link.node()).ssh().address().filter(link::carries).isPresent()
            ? "%s, and neither can Cairn. Power it off, and run `cairn failover %s %s`."
                .formatted(lost, resource.name(), next)
            : "%s. Run `cairn move %s %s`.".formatted(lost, resource.name(), next));
  }

  /** Pacemaker watches only the networks of floating IPs, containers and VMs (AgentSettings). */
  private boolean isWatched(Fault.Link link) {
    return cluster().movingWith(resource).stream()
        .filter(layer -> layer instanceof Vip || layer instanceof Guest)
        .anyMatch(layer -> link.serves(layer, cluster()));
  }

  /** The nodes to which the active one no longer replicates. */
  private List<NodeName> cutOff(Fault.Link link, NodeName active) {
    return nodes().stream()
        .filter(
            peer ->
                !peer.equals(active) && (peer.equals(link.node()) || active.equals(link.node())))
        .filter(
            peer ->
                cluster().groupOf(between(active, peer)).members().stream()
                    .anyMatch(member -> replicatesOver(link, member)))
        .flatMap(peer -> behind(peer, active).stream())
        .distinct()
        .toList();
  }

  private boolean replicatesOver(Fault.Link link, Drbd member) {
    return member
        .network()
        .filter(name -> cluster().network(name).isOn(link.node()))
        .map(link::carries)
        .orElseGet(() -> cluster().node(link.node()).address().filter(link::carries).isPresent());
  }

  private Consequence continues(NodeName active, String detail, List<NodeName> left) {
    return is(redundancy(left), active + " stays active." + detail + replicas(left));
  }

  private static Outcome redundancy(List<NodeName> left) {
    return left.size() > 1 ? Outcome.CONTINUES : Outcome.NO_REDUNDANCY;
  }

  private static String replicas(List<NodeName> left) {
    return left.size() > 1
        ? " Current replicas remain on " + joined(left) + "."
        : " The only current replica is then on " + joined(left) + ".";
  }

  private String lostWrites(NodeName from, NodeName to) {
    DrbdOptions.Protocol protocol = between(from, to).options().protocol().between(from, to);
    return protocol == DrbdOptions.Protocol.C
        ? ""
        : " With protocol " + protocol + ", the latest writes may be lost.";
  }

  private String yielding(NodeName next) {
    List<Layer> stopped =
        members().stream().flatMap(one -> cluster().yieldingTo(one, next).stream()).toList();
    return stopped.isEmpty()
        ? ""
        : " Layers that yield are stopped there: " + FailureImpact.names(stopped) + ".";
  }

  /** The nodes with a current replica; those of the pair come first. */
  private List<NodeName> current() {
    return nodes().stream()
        .filter(node -> replicasOn(node).stream().allMatch(one -> baseline.isCurrent(one, node)))
        // the pair's replicas only mirror the pair's end of the stacked resource
        .filter(
            node ->
                !isInPair(node)
                    || pair().stream().anyMatch(end -> baseline.isCurrent(resource, end)))
        .sorted(Comparator.comparing(node -> !isInPair(node)))
        .toList();
  }

  private List<NodeName> currentWithout(NodeName lost) {
    return current().stream().filter(node -> !node.equals(lost)).toList();
  }

  /**
   * The nodes that stop receiving writes with that one: a third node reaches the pair through it.
   */
  private List<NodeName> behind(NodeName lost, NodeName active) {
    return !isInPair(active) && isInPair(lost) && baseline.isActive(lower(), lost)
        ? pair()
        : List.of(lost);
  }

  private List<NodeName> pair() {
    return cluster().nodesOf(lower());
  }

  private Drbd lower() {
    return (Drbd) cluster().lowestOf(resource);
  }

  private boolean isInPair(NodeName node) {
    return pair().contains(node);
  }

  private List<Drbd> members() {
    return cluster().groupOf(resource).members();
  }

  private List<Drbd> replicasOn(NodeName node) {
    return cluster().groupOf(isInPair(node) ? lower() : resource).members();
  }

  private Drbd between(NodeName one, NodeName other) {
    return isInPair(one) && isInPair(other) ? lower() : resource;
  }

  private boolean isAutomatic() {
    return cluster().failover(lower()) == Failover.AUTOMATIC;
  }

  private boolean isManaged(NodeName node) {
    return isAutomatic() && isInPair(node);
  }

  private List<NodeName> nodes() {
    return cluster().nodesOf(resource);
  }

  private Cluster cluster() {
    return baseline.cluster();
  }

  private Consequence is(Outcome outcome, String text) {
    return new Consequence(cluster().movingWith(resource), outcome, text);
  }
}

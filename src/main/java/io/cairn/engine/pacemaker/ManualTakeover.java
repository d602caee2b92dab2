package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.shell.Script;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The Pacemaker and Corosync steps of {@code cairn failover}. The steps carry their own scripts,
 * because the nodes may still have those of an earlier Cairn.
 *
 * @param survivor the node that takes over
 */
public record ManualTakeover(Context context, NodeName survivor) {
  private boolean isMember() {
    return members().contains(survivor)
        && PacemakerOperations.seen(survivor, context).filter(PacemakerFacts::decides).isPresent();
  }

  private List<NodeName> members() {
    return PacemakerOperations.members(context.cluster());
  }

  /** Whether Pacemaker on the survivor decides about the resource. */
  public boolean manages(Drbd resource) {
    return isMember() && context.cluster().failover(resource) == Failover.AUTOMATIC;
  }

  /**
   * Whether a Pacemaker probe of the survivor did not answer: Pacemaker could undo the takeover.
   */
  public boolean isUnknown() {
    return members().contains(survivor)
        && context.facts(survivor).stream()
            .anyMatch(
                facts ->
                    PacemakerFacts.probes().stream()
                        .anyMatch(probe -> facts.reply(probe.name()).isEmpty()));
  }

  /** The nodes that must all be off before the survivor may be given the quorum that it lacks. */
  public List<NodeName> missingForQuorum() {
    if (!isMember()) {
      return List.of();
    }
    PacemakerFacts seen = PacemakerOperations.seen(survivor, context).orElseThrow();
    return members().stream()
        .filter(node -> !seen.hasQuorum() && !node.equals(survivor) && !seen.sees(node))
        .toList();
  }

  /** Whether the survivor is banned, because its peer has newer writes. */
  public boolean isBanned(Drbd resource) {
    return manages(resource)
        && PacemakerOperations.seen(survivor, context).orElseThrow().isBehind(survivor, resource);
  }

  /**
   * Marks these nodes as fenced, restores quorum, and vouches for the survivor's replicas.
   *
   * @param promoted those of the resources that are not primary on the survivor yet
   * @param mayLoseData whether the operator has accepted data loss for a resource
   */
  public List<Step> steps(
      List<NodeName> dead, List<Drbd> resources, List<Drbd> promoted, Predicate<Drbd> mayLoseData) {
    List<NodeName> fenced = dead.stream().distinct().filter(members()::contains).toList();
    if (!isMember() || fenced.isEmpty()) {
      return List.of();
    }
    String names = fenced.stream().map(NodeName::text).collect(Collectors.joining(" "));
    return List.of(
        Step.node("pacemaker", "confirm-" + fenced.getFirst(), survivor)
            .says(
                "Tell Pacemaker that " + names + " is off, and continue without it",
                "the node is dead")
            .mark(PlanSymbol.CHANGE)
            .runs(
                Command.script(
                    Script.resource(ManualTakeover.class, "confirm.sh")
                        .with("dead", names)
                        .with("votes", members().size() - fenced.size())
                        .text()))
            .runs(
                resources.stream()
                    .filter(this::manages)
                    .map(each -> vouch(each, mayLoseData.test(each)))
                    .toList())
            .runs(
                promoted.stream()
                    .filter(
                        each -> manages(each) && context.cluster().policy().witness().isPresent())
                    .map(each -> recordOverruled(each, fenced.getFirst()))
                    .toList())
            .provides(Condition.member(survivor))
            .build());
  }

  /**
   * Checks the ban itself, since the survey cannot see it while Pacemaker is down. For the value
   * {@code operator}, see judge_replica.
   */
  private Command vouch(Drbd resource, boolean mayLoseData) {
    String ban =
        "crm_attribute --node %s --name %s --lifetime forever"
            .formatted(survivor, Cib.behind(resource));
    // without --default, a missing attribute and an unreachable CIB both exit with 105
    String refusal =
        """
        banned=$(%s --query --quiet --default no)
        if [ "$banned" != no ]; then
          echo 'the replica here is stale; to discard the later writes, add: --accept-data-loss %s' >&2
          exit 1
        fi"""
            .formatted(ban, resource.name());
    return Command.script(
        """
        %s
        crm_attribute --node %s --name standby --lifetime forever --delete > /dev/null
        install -d -m 700 /run/cairn/pacemaker
        echo operator > /run/cairn/pacemaker/current-%s"""
            .formatted(
                mayLoseData ? ban + " --delete > /dev/null" : refusal, survivor, resource.name()));
  }

  /** The CIB's copy of the {@link WitnessBlock}; the node agent deletes it with the ban. */
  private static Command recordOverruled(Drbd resource, NodeName dead) {
    return Command.script(
        "crm_attribute --node %s --name %s --update yes --lifetime forever"
            .formatted(dead, Cib.overruled(resource)));
  }

  /**
   * Follows a promotion: DRBD calls no handler if it counts the peer as outdated already
   * (drbd_nl.c, drbd_set_role).
   */
  public List<Step> ban(Drbd resource) {
    return manages(resource)
        ? List.of(
            Step.layer(resource.name(), "ban-peer", survivor)
                .says("Ban the peer's replica until its resync", "it misses all writes from now on")
                .mark(PlanSymbol.CHANGE)
                .runs(banPeer(resource))
                .build())
        : List.of();
  }

  /** Bans the peer, as the fence-peer handler does before DRBD writes alone. */
  public List<Command> banPeer(Drbd resource) {
    return context.cluster().nodesOf(resource).stream()
        .filter(peer -> manages(resource) && !peer.equals(survivor))
        .map(
            peer ->
                Command.script(
                    """
                    bans=/var/lib/cairn/pacemaker/behind
                    mkdir -p $bans && echo %1$s > $bans/%2$s && sync $bans/%2$s $bans || true
                    crm_attribute --node %1$s --name %3$s --update yes --lifetime forever"""
                        .formatted(peer, resource.name(), Cib.behind(resource))))
        .toList();
  }
}

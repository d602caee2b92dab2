package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.NodeState;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import java.util.List;
import java.util.Optional;

/** The operations outside plans that a cluster with automatic failover needs. */
public final class PacemakerOperations {
  /**
   * Shell that makes Pacemaker save the CIB again (daemons/based/pacemaker-based.c,
   * cib_enable_writes). Only a change of the configuration is written; a new epoch is not.
   */
  public static final String SAVE_CIB =
      "killall -PIPE pacemaker-based; crm_attribute --name resave --update 1; crm_attribute --name resave --delete";

  private PacemakerOperations() {}

  /** The cluster members; none with manual failover. */
  public static List<NodeName> members(Cluster cluster) {
    return Members.of(cluster).map(Members::nodes).orElse(List.of());
  }

  /** The reachable members on which Pacemaker is running and in charge. */
  static List<NodeName> running(Context context) {
    return members(context.cluster()).stream()
        .filter(
            node -> seen(node, context).filter(seen -> seen.decides() && seen.isUp()).isPresent())
        .toList();
  }

  static Optional<PacemakerFacts> seen(NodeName node, Context context) {
    return context.facts(node).map(PacemakerFacts::of);
  }

  static boolean isInSync(Drbd resource, Context context) {
    return context.engines().of(resource).states(context).stream()
        .filter(state -> state.layer().equals(resource.name()))
        .allMatch(
            state ->
                state
                    .replica()
                    .filter(
                        replica -> replica.isConnected() && replica.disk() == DiskState.UP_TO_DATE)
                    .isPresent());
  }

  /** The fence devices whose password no node has; otherwise a plan copies it between nodes. */
  public static List<FenceDevice> withoutPassword(Context context) {
    List<PacemakerFacts> nodes =
        members(context.cluster()).stream().flatMap(node -> seen(node, context).stream()).toList();
    return Members.of(context.cluster()).map(Members::fenceDevices).orElse(List.of()).stream()
        .filter(device -> nodes.stream().noneMatch(seen -> seen.hasPassword(device)))
        .toList();
  }

  /** Shell that stores the device's password from standard input on a node. */
  public static String takePassword(FenceDevice device) {
    return FencePasswordFiles.take(device);
  }

  /** Shell that fails if the device rejects the password given on standard input. */
  public static String tryPassword(FenceDevice device) {
    String file = "/run/cairn-board-password";
    return """
        umask 077
        trap 'rm -f %1$s' EXIT
        head -n 1 > %1$s
        said=$(timeout 90 %2$s --action=monitor 2>&1) || { echo "$said" >&2; exit 1; }"""
        .formatted(file, device.command("cat " + file));
  }

  /** Shell that cleans up the device's failures, so that Pacemaker monitors it again. */
  public static String askAgain(FenceDevice device) {
    return "! crm_resource --list-raw | grep -qxF %1$s || crm_resource --cleanup --resource %1$s"
        .formatted(device.id());
  }

  /** Why the cluster would lose quorum if that node were stopped now; empty where it would not. */
  public static Optional<String> whyNeededForQuorum(NodeName node, Context context) {
    Optional<NodeName> witness = Members.of(context.cluster()).flatMap(Members::witness);
    List<NodeName> members = members(context.cluster());
    List<NodeName> running = running(context);
    if (running.isEmpty()) {
      return Optional.empty();
    }
    if (witness.isEmpty()) {
      boolean isNeeded =
          members.size() > 2
              && running.contains(node)
              && 2 * (running.size() - 1) <= members.size();
      return Optional.of(
              "only %d of %d nodes are in the cluster".formatted(running.size(), members.size()))
          .filter(_ -> isNeeded);
    }
    if (witness.get().equals(node)) {
      return members.stream()
          .filter(member -> !running.contains(member))
          .map(member -> member + " is not in the cluster")
          .findFirst();
    }
    return running.stream()
        .filter(other -> members.contains(node) && !other.equals(node))
        .filter(other -> seen(other, context).filter(PacemakerFacts::reachesWitness).isEmpty())
        .map(other -> other + " is not connected to the witness " + witness.get())
        .findFirst();
  }

  /**
   * The administrator's constraint with which Pacemaker would undo a move, or stop the resource.
   */
  public static Optional<Finding> moveObstacle(Drbd resource, NodeName to, Context context) {
    return seen(to, context)
        .filter(PacemakerFacts::decides)
        .flatMap(seen -> new PlacementRules(context, resource, seen).moveObstacle());
  }

  /** Why an omitted resource would not leave that node for another one, if it were evacuated. */
  public static Optional<String> whyOmittedResourceStays(NodeName node, Context context) {
    return OmittedLayers.activeOn(node, context)
        .filter(
            unit ->
                context.cluster().failover() == Failover.MANUAL
                    || !OmittedResourceRules.isInCib(unit, node, context))
        .findFirst()
        .map(unit -> "%s would stay active on %s".formatted(unit.words(), node))
        .or(
            () ->
                Members.of(context.cluster())
                    .flatMap(
                        members ->
                            new OmittedResourceRules(context, members).standbyObstacle(node)));
  }

  /** Whether that node runs Pacemaker with scripts of another version, which 'apply' updates. */
  public static boolean hasOutdatedScripts(NodeName node, Context context) {
    return Members.of(context.cluster()).filter(members -> members.nodes().contains(node)).stream()
        .flatMap(members -> Scripts.fixed(members).stream())
        .anyMatch(file -> context.facts(node).filter(facts -> !file.isIn(facts)).isPresent());
  }

  /** Whether the node's only problem is that it is in standby. */
  public static boolean isOnlyStandby(NodeState state) {
    return PacemakerRules.isOnlyStandby(state.findings());
  }

  /** Whether Pacemaker is in charge of the node, but is not running on any member. */
  public static boolean isDown(NodeName node, Context context) {
    return running(context).isEmpty()
        && seen(node, context).filter(PacemakerFacts::decides).isPresent();
  }

  /** Whether Pacemaker is in charge of the node, but would not monitor a resource there now. */
  public static boolean isOutsideCluster(NodeName node, Context context) {
    return members(context.cluster()).contains(node)
        && seen(node, context)
            .filter(PacemakerFacts::decides)
            .filter(seen -> !(seen.isUp() && seen.sees(node) && seen.hasQuorum()))
            .isPresent();
  }

  /**
   * Whether the node is outside the cluster, while only newer major versions of Pacemaker run. A DC
   * rejects an older feature set (Pacemaker 3.0.0, daemons/controld/controld_join_dc.c,
   * do_dc_join_filter_offer).
   */
  public static boolean isTooOldToJoin(NodeName node, Context context) {
    List<NodeName> others = running(context).stream().filter(other -> !other.equals(node)).toList();
    return isOutsideCluster(node, context)
        && !others.isEmpty()
        && others.stream()
            .allMatch(other -> majorVersion(other, context) > majorVersion(node, context))
        && majorVersion(node, context) > 0;
  }

  /** 0 if unknown. */
  private static int majorVersion(NodeName node, Context context) {
    return context
        .facts(node)
        .map(facts -> facts.system().packages().get("pacemaker"))
        .filter(version -> version.matches("\\d{1,3}\\..*"))
        .map(version -> Integer.parseInt(version.substring(0, version.indexOf('.'))))
        .orElse(0);
  }

  /**
   * Fails if the node has left the cluster since the survey; empty if Pacemaker was not running
   * there.
   */
  public static Optional<Guard> isStillMember(NodeName node, Context context) {
    return Optional.of(
            Guard.that(
                "the node is a member of the Pacemaker cluster",
                "[ \"$(crm_node --quorum)\" = 1 ]"))
        .filter(_ -> running(context).contains(node));
  }

  /** Puts that node into standby, or takes it out. */
  public static List<Step> standby(NodeName node, boolean aside, Context context) {
    return running(context).stream()
        .limit(members(context.cluster()).contains(node) ? 1 : 0)
        .map(
            on ->
                Step.node("pacemaker", "standby", on)
                    .says(
                        aside ? "Enter standby mode on " + node : "Leave standby mode on " + node,
                        "requested")
                    .mark(PlanSymbol.CHANGE)
                    .runs(
                        Command.exec(
                            "crm_attribute",
                            "--node",
                            node.text(),
                            "--name",
                            "standby",
                            "--lifetime",
                            "forever",
                            aside ? "--update=on" : "--delete"))
                    // a dual-primary resource is not moved: Pacemaker stops it there
                    .runs(
                        hasShared(context.cluster())
                            ? List.of(Command.exec("crm_resource", "--wait", "--timeout=300"))
                            : List.of())
                    .build())
        .toList();
  }

  private static boolean hasShared(Cluster cluster) {
    return cluster.layers().values().stream()
        .anyMatch(layer -> layer instanceof Drbd resource && resource.isShared());
  }
}

package io.cairn.engine.pacemaker;

import io.cairn.engine.Command;
import io.cairn.engine.Context;
import io.cairn.engine.Mark;
import io.cairn.engine.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import java.util.List;

/** What has to be done beside plans where Pacemaker decides. */
public final class PacemakerOperations {
  private PacemakerOperations() {}

  /** The nodes that decide together; none where a person does. */
  public static List<NodeName> members(Cluster cluster) {
    return Members.of(cluster).map(Members::nodes).orElse(List.of());
  }

  /** The nodes whose board's password no node knows: from one that does, a plan carries it. */
  public static List<NodeName> withoutPassword(Context context) {
    List<NodeName> members = members(context.cluster());
    return members.stream()
        .filter(
            board ->
                members.stream()
                    .flatMap(node -> context.facts(node).stream())
                    .noneMatch(facts -> PacemakerFacts.of(facts).hasPassword(board)))
        .toList();
  }

  /** Shell by which a node takes the password of that node's board from its standard input. */
  public static String takePassword(NodeName board) {
    return Passwords.take(board);
  }

  /** Shell that fails where that node's board does not take the password on its standard input. */
  public static String tryPassword(NodeName board, Cluster cluster) {
    String file = "/run/cairn-board-password";
    return """
        umask 077
        trap 'rm -f %1$s' EXIT
        head -n 1 > %1$s
        said=$(timeout 90 %2$s --action=monitor 2>&1) || { echo "$said" >&2; exit 1; }"""
        .formatted(
            file,
            new BoardCommand(board, cluster.node(board).fence().orElseThrow(), "cat " + file)
                .text());
  }

  /** Shell after which Pacemaker asks that node's board again, if it had given it up. */
  public static String askAgain(NodeName board) {
    return "! crm_resource --list-raw | grep -qxF %1$s || crm_resource --cleanup --resource %1$s"
        .formatted(Cib.board(board));
  }

  /**
   * Tells Pacemaker that these nodes have no power, where it could not cut that itself: neither it
   * nor DRBD would let another one take over.
   */
  public static List<Step> confirm(List<NodeName> dead, NodeName on, Context context) {
    boolean isAsked =
        context
            .facts(on)
            .map(PacemakerFacts::of)
            .filter(seen -> seen.decides() && seen.isUp())
            .isPresent();
    return isAsked && members(context.cluster()).contains(on)
        ? dead.stream()
            .filter(members(context.cluster())::contains)
            .map(node -> confirm(node, on))
            .toList()
        : List.of();
  }

  /** Has Pacemaker give nothing to that node, or something again. */
  public static List<Step> standby(NodeName node, boolean aside, Context context) {
    return members(context.cluster()).stream()
        .filter(
            on ->
                context
                    .facts(on)
                    .map(PacemakerFacts::of)
                    .filter(seen -> seen.decides() && seen.isUp())
                    .isPresent())
        .limit(members(context.cluster()).contains(node) ? 1 : 0)
        .map(
            on ->
                Step.node("pacemaker", "standby", on)
                    .says(
                        aside
                            ? "Have Pacemaker give nothing to " + node
                            : "Let Pacemaker use " + node + " again",
                        "it was asked for")
                    .mark(Mark.CHANGE)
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
                    // what both nodes use is nobody's to move: Pacemaker ends it there
                    .runs(
                        hasShared(context.cluster())
                            ? List.of(Command.exec("crm_resource", "--wait", "--timeout=300"))
                            : List.of())
                    .build())
        .toList();
  }

  private static boolean hasShared(Cluster cluster) {
    return cluster.layers().values().stream()
        .anyMatch(layer -> layer instanceof Layer.Drbd resource && resource.isShared());
  }

  private static Step confirm(NodeName dead, NodeName on) {
    return Step.node("pacemaker", "confirm-" + dead, on)
        .says("Tell Pacemaker that " + dead + " has no power", "it could not cut that itself")
        .mark(Mark.CHANGE)
        .runs(Command.exec("stonith_admin", "--confirm", dead.text()))
        .build();
  }

  /** Whether Pacemaker only looks on at present. */
  public static boolean isHeld(Context context) {
    return members(context.cluster()).stream()
        .flatMap(node -> context.facts(node).stream())
        .anyMatch(facts -> PacemakerFacts.of(facts).isHeld());
  }

  /** Steps after which Pacemaker only looks on, until Cairn has let go of the nodes. */
  public static List<Step> hold(Context context) {
    return members(context.cluster()).stream()
        .filter(
            node ->
                context
                    .facts(node)
                    .map(PacemakerFacts::of)
                    .filter(seen -> seen.decides() && seen.isUp())
                    .isPresent())
        .map(
            node ->
                Step.node("pacemaker", "hold", node)
                    .says("Have Pacemaker only look on", "what it decides about is changed by hand")
                    .mark(Mark.CHANGE)
                    .runs(Command.exec("sh", Scripts.HOLD, "hold"))
                    .runs(PairAgent.forget(new Members(context.cluster())))
                    .build())
        .toList();
  }
}

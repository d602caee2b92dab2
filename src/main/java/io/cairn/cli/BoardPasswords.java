package io.cairn.cli;

import io.cairn.engine.Context;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.Fence;
import io.cairn.graph.NodeName;
import io.cairn.host.Outcome;
import io.cairn.operate.Apply;
import io.cairn.plan.Planner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Gives the nodes the passwords by which they cut each other's power, once a plan is approved.
 *
 * @param known the password of that node's board
 */
record BoardPasswords(
    Session session, Context before, Function<NodeName, String> known, Apply.Approver approver)
    implements Apply.Approver {
  /** Asks for those that are not known yet. */
  static Apply.Approver before(
      Apply.Approver approver, Session session, Context before, ClusterOptions options) {
    return new BoardPasswords(session, before, source(session, options), approver);
  }

  /** The lab knows those of its boards; for all others a person is asked. */
  static Function<NodeName, String> source(Session session, ClusterOptions options) {
    return options.place() == Means.Place.LAB
        ? _ -> LabCommand.lab(session.cluster()).boardPassword()
        : new Asked(session.cluster(), new HashMap<>())::of;
  }

  /** To every node that takes it; then it fails for those that did not. */
  static void give(Session session, NodeName board, String password) {
    List<String> without = new ArrayList<>();
    for (NodeName node : PacemakerOperations.members(session.cluster())) {
      if (!(session.site().tell(node, PacemakerOperations.takePassword(board), password)
              instanceof Outcome.Ended(var reply))
          || !reply.ok()) {
        without.add(node.text());
      }
    }
    if (!without.isEmpty()) {
      throw new Trouble(
          "%1$s could not be told the password of the board of %2$s. When it answers: cairn board %2$s"
              .formatted(String.join(", ", without), board));
    }
  }

  /**
   * What a person was asked for.
   *
   * @param ofCloud by the user: one that cuts the power of all machines is asked for once
   */
  private record Asked(Cluster cluster, Map<String, String> ofCloud) {
    String of(NodeName node) {
      Optional<Fence> cloud =
          cluster
              .node(node)
              .fence()
              .filter(fence -> fence.protocol() instanceof Fence.Protocol.OpenStack);
      return cloud
          .map(
              fence ->
                  ofCloud.computeIfAbsent(
                      fence.user(),
                      user ->
                          ask("Password of the cloud's user " + user + ", who cuts the power: ")))
          .orElseGet(() -> ask("Password of the board that cuts the power of " + node + ": "));
    }

    private static String ask(String question) {
      return Terminal.secretOrInput(question)
          .orElseThrow(() -> new Trouble("no password was given; nothing was changed."))
          .asInput();
    }
  }

  @Override
  public boolean approves(Planner.Result planned) {
    if (!approver.approves(planned)) {
      return false;
    }
    for (NodeName board : PacemakerOperations.withoutPassword(before)) {
      give(session, board, known.apply(board));
    }
    return true;
  }

  @Override
  public boolean approvesMore(Planner.Result more) {
    return approver.approvesMore(more);
  }
}

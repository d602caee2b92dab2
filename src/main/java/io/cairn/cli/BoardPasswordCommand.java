package io.cairn.cli;

import io.cairn.engine.Reply;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.NodeName;
import io.cairn.host.Outcome;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "board",
    description = {
      "Gives the nodes another password for a node's board.",
      "It asks for it at the terminal or on the standard input. The nodes keep it only if the board takes it."
    },
    footer = {"  cairn board node1"})
final class BoardPasswordCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();

  @Parameters(paramLabel = "NODE", description = "the node whose power that board cuts")
  private String node = "";

  @Override
  public Integer call() {
    try (Session session = Session.changing(cluster, "cairn board")) {
      NodeName board = Names.node(session.cluster(), node);
      List<NodeName> members = PacemakerOperations.members(session.cluster());
      if (!members.contains(board)) {
        throw new Trouble(
            "nobody cuts the power of "
                + board
                + ": that takes 'failover: automatic', and a copy of a DRBD resource on it.");
      }
      String password = BoardPasswords.source(session, cluster).apply(board);
      NodeName asking = tryOut(session, members, board, password);
      BoardPasswords.give(session, board, password);
      if (session
          .site()
          .ask(asking, PacemakerOperations.askAgain(board))
          .filter(Reply::ok)
          .isEmpty()) {
        throw new Trouble(
            "the nodes have the password, but Pacemaker did not answer: cairn status");
      }
      System.out.println("The board of " + board + " takes it, and all nodes have it now.");
      return Exit.OK;
    }
  }

  /** On the first of the other nodes that answers, which is the result. */
  private static NodeName tryOut(
      Session session, List<NodeName> members, NodeName board, String password) {
    String script = PacemakerOperations.tryPassword(board, session.cluster());
    for (NodeName other : members) {
      if (!other.equals(board)
          && session.site().tell(other, script, password) instanceof Outcome.Ended(var reply)) {
        if (!reply.ok()) {
          throw new Trouble(
              "the board of %s does not let %s in with it; nothing was changed.\n%s"
                  .formatted(board, other, reply.err().strip()));
        }
        return other;
      }
    }
    throw new Trouble("no other node answers; nothing was changed.");
  }
}

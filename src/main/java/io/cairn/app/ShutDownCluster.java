package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Shutdown;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.stream.Collectors;

/** {@code cairn shutdown}: stops all layers in order, and powers off their nodes. */
public record ShutDownCluster(Invocation invocation, boolean isDryRun) {
  public Result run() {
    try (Session session = invocation.open("cairn shutdown", isDryRun)) {
      Shutdown shutdown = new Shutdown(session.survey());
      Plan plan = shutdown.plan();
      requirePossible(shutdown.context(), plan);
      List<NodeName> unreachable =
          shutdown.nodes().stream()
              .filter(node -> !shutdown.reachableNodes().contains(node))
              .toList();
      if (!unreachable.isEmpty()) {
        session
            .reporter()
            .warn(
                "no answer from %s. A node that boots without its peer may need 'cairn failover' to start its DRBD resources."
                    .formatted(names(unreachable)));
      }
      if (isDryRun) {
        session.show(plan);
        return Result.ofPending(plan);
      }
      session.require(new Approval.Asked(invocation.yes()), plan);
      session.history().beginOnly();
      // not in maintenance mode, in which Pacemaker would leave its resources running
      if (!session.isComplete(session.connection().runAsItIs(plan))) {
        session
            .reporter()
            .warn("the cluster is partly stopped. Run this again, or 'cairn apply' to start it.");
        return Result.FAILED;
      }
      if (!shutdown.awaitEnd(session.connection())) {
        throw new UserException("a node still accepts logins, though it was told to power off.");
      }
      session.say(
          "Powering off: %s. At the next boot, the layers start automatically."
              .formatted(names(shutdown.reachableNodes())));
      return unreachable.isEmpty() ? Result.DONE : Result.ATTENTION;
    }
  }

  private static void requirePossible(Context context, Plan plan) {
    if (plan.isEmpty()) {
      throw new UserException("no node with layers answers; nothing was changed.");
    }
    if (context.pendingHandOver().isPresent()) {
      throw UserException.refused(
          "the cluster has not been handed over to Cairn.", "Run 'cairn apply' first.");
    }
    new AdminStates(context)
        .obstacle(plan.steps())
        .ifPresent(
            obstacle -> {
              throw UserException.refused(obstacle);
            });
  }

  private static String names(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::text).collect(Collectors.joining(", "));
  }
}

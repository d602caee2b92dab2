package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.engine.address.AddressMove;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.FloatingIpMove;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of {@code move}, {@code failover} and {@code maintain} for layers without storage. */
record MoveAddress(Session session) {
  /** The feasibility of a move; empty if the layer has storage. */
  Optional<MovePreview> plan(Layer layer, NodeName to) {
    if (!session.cluster().isWithoutStorage(layer)) {
      return Optional.empty();
    }
    return Optional.of(
        layer instanceof Vip address
            ? plan(new AddressMove(address, session.survey()), to)
            : immovable(layer, to));
  }

  private MovePreview.Impossible immovable(Layer service, NodeName to) {
    return new MovePreview.Impossible(
        session.cluster(),
        service.name() + " runs on all of its nodes: there is nothing to move.",
        session.cluster().upFrom(service).stream()
            .filter(Vip.class::isInstance)
            .map(address -> "To move its clients: cairn move " + address.name() + " " + to)
            .findFirst()
            .orElse("Only a floating IP over it can move."));
  }

  private MovePreview plan(AddressMove move, NodeName to) {
    Cluster cluster = session.cluster();
    LayerName name = move.layer().name();
    if (move.holders().equals(List.of(to))) {
      return new MovePreview.AlreadyThere(cluster, name, to);
    }
    return move.obstacle(to)
        .<MovePreview>map(why -> new MovePreview.Impossible(cluster, why, "See 'cairn status'."))
        .orElseGet(
            () -> new MovePreview.Possible(cluster, name, to, List.of(), Plan.of(move.steps(to))));
  }

  /** Runs the move once the operator has approved it; empty if the layer has storage. */
  Optional<Result> run(Layer layer, NodeName to, Invocation invocation) {
    if (!session.cluster().isWithoutStorage(layer)) {
      return Optional.empty();
    }
    if (!(layer instanceof Vip address)) {
      MovePreview.Impossible refusal = immovable(layer, to);
      throw UserException.refused(refusal.why(), refusal.correction());
    }
    AddressMove move = new AddressMove(address, session.survey());
    if (plan(move, to) instanceof MovePreview.Possible possible) {
      session.require(
          Approval.ofInterruption(
              possible.plan(), invocation.yes(), invocation.frontend().approver().isAttended()),
          possible.plan());
    }
    return Optional.of(run(move, to));
  }

  private Result run(AddressMove move, NodeName to) {
    return switch (plan(move, to)) {
      case MovePreview.AlreadyThere there -> {
        session.say(there.text());
        yield Result.DONE;
      }
      case MovePreview.Impossible(_, var why, var correction) ->
          throw UserException.refused(why, correction);
      case MovePreview.Possible _ ->
          report(FloatingIpMove.run(session.connection(), move, to), move.layer().name(), to);
    };
  }

  private Result report(FloatingIpMove.Outcome outcome, LayerName name, NodeName to) {
    if (session.isComplete(outcome.report())) {
      session.say(name + " moved to " + to + ".");
      return Result.DONE;
    }
    String nodes =
        outcome.notRestored().stream().map(NodeName::text).collect(Collectors.joining(", "));
    session
        .reporter()
        .warn(
            nodes.isEmpty()
                ? "not moved; the nodes have their previous VRRP priorities again."
                : "not moved, and the VRRP priority of %s could not be restored: %s may still move. See 'cairn status'."
                    .formatted(nodes, name));
    return Result.FAILED;
  }

  /** Moves each such floating IP of that node to the first other node that is ready. */
  Result evacuate(NodeName node, Context context) {
    for (AddressMove move : heldBy(node, context)) {
      NodeName to =
          target(move, node)
              .orElseThrow(
                  () ->
                      new UserException(
                          "%s stays on %s: no other node is ready. See 'cairn status'."
                              .formatted(move.layer().name(), node)));
      Result moved = run(move, to);
      if (moved != Result.DONE) {
        return moved;
      }
    }
    return Result.DONE;
  }

  /** The plans of {@link #evacuate}. */
  List<Plan> evacuationPlans(NodeName node, Context context) {
    return heldBy(node, context).stream()
        .flatMap(move -> target(move, node).map(move::steps).map(Plan::of).stream())
        .toList();
  }

  private List<AddressMove> heldBy(NodeName node, Context context) {
    Cluster cluster = session.cluster();
    return cluster.bottomUpOn(node).stream()
        .filter(layer -> AddressMove.isMovable(layer, cluster))
        .filter(layer -> context.activeOn(layer).contains(node))
        .map(layer -> new AddressMove((Vip) layer, context))
        .toList();
  }

  private Optional<NodeName> target(AddressMove move, NodeName from) {
    return session.cluster().nodesOf(move.layer()).stream()
        .filter(other -> !other.equals(from) && move.obstacle(other).isEmpty())
        .findFirst();
  }
}

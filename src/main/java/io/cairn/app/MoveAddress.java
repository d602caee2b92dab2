package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.engine.Context;
import io.cairn.engine.address.AddressMove;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.LayerName;
import io.cairn.graph.NodeName;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;

/** The part of {@code move}, {@code failover} and {@code maintain} for layers without storage. */
record MoveAddress(Session session) {
  /** The prospect of a move; empty if the layer has storage. */
  Optional<Feasibility> plan(Layer layer, NodeName to) {
    Cluster cluster = session.cluster();
    if (!cluster.isWithoutStorage(layer)) {
      return Optional.empty();
    }
    return Optional.of(
        layer instanceof Layer.Address address
            ? plan(new AddressMove(address, session.survey()), to)
            : new Feasibility.Impossible(
                cluster,
                layer.name() + " runs on all of its nodes: there is nothing to move.",
                cluster.upFrom(layer).stream()
                    .filter(Layer.Address.class::isInstance)
                    .map(address -> "To move its clients: cairn move " + address.name() + " " + to)
                    .findFirst()
                    .orElse("Only a floating IP over it can move.")));
  }

  private Feasibility plan(AddressMove move, NodeName to) {
    Cluster cluster = session.cluster();
    LayerName name = move.layer().name();
    if (move.holders().equals(List.of(to))) {
      return new Feasibility.AlreadyThere(cluster, name, to);
    }
    return move.obstacle(to)
        .<Feasibility>map(why -> new Feasibility.Impossible(cluster, why, "See 'cairn status'."))
        .orElseGet(
            () -> new Feasibility.Possible(cluster, name, to, List.of(), Plan.of(move.steps(to))));
  }

  /** Runs the move once the operator has approved it. */
  Result run(Feasibility prospect, Invocation invocation) {
    if (prospect instanceof Feasibility.Possible move) {
      session.require(
          Approval.ofInterruption(
              move.plan(), invocation.yes(), invocation.frontend().approver().isAttended()),
          move.plan());
    }
    return run(prospect);
  }

  private Result run(Feasibility prospect) {
    return switch (prospect) {
      case Feasibility.AlreadyThere there -> {
        session.say(there.text());
        yield Result.DONE;
      }
      case Feasibility.Impossible(_, var why, var correction) ->
          throw UserException.refused(why, correction);
      case Feasibility.Possible move ->
          session.run(move.plan(), move.base() + " moved to " + move.to() + ".");
    };
  }

  /** Moves each such floating IP of that node to the first other node that is ready. */
  Result evacuate(NodeName node, Context context) {
    Cluster cluster = session.cluster();
    for (Layer layer : cluster.bottomUpOn(node)) {
      if (AddressMove.isMovable(layer, cluster) && context.activeOn(layer).contains(node)) {
        AddressMove move = new AddressMove((Layer.Address) layer, context);
        NodeName to =
            cluster.nodesOf(layer).stream()
                .filter(other -> !other.equals(node) && move.obstacle(other).isEmpty())
                .findFirst()
                .orElseThrow(
                    () ->
                        new UserException(
                            "%s stays on %s: no other node is ready. See 'cairn status'."
                                .formatted(layer.name(), node)));
        Result moved = run(plan(move, to));
        if (moved != Result.DONE) {
          return moved;
        }
      }
    }
    return Result.DONE;
  }
}

package io.cairn.app;

import io.cairn.app.port.Approver;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.ApplyOutcomes;
import io.cairn.app.session.InteractiveApprover;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.RecordedApply;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Apply;
import io.cairn.operate.NodeReplacement;
import io.cairn.operate.Refusal;
import io.cairn.plan.Plan;
import java.util.stream.Collectors;

/** {@code cairn replace}: rebuilds a node on a new server, or drops a lost cache device. */
public record ReplaceNode(Invocation invocation, String node, boolean isDryRun) {
  /**
   * Rebuilds the node from the file and the surviving replicas.
   *
   * @param recreate the node's name, as consent that its unreplicated layers are recreated empty
   */
  public Result server(String recreate, AcceptedLoss loss) {
    try (Session session = invocation.open("cairn replace " + node, isDryRun)) {
      NodeName named = session.node(node);
      Context context = session.survey().acceptingLoss(loss.in(session.cluster()));
      return switch (NodeReplacement.plan(context, named)) {
        case Refusal(var why, var correction) -> throw UserException.refused(why, correction);
        case NodeReplacement.Feasibility.Refused(var planned) ->
            ApplyOutcomes.report(new Apply.Outcome.Refused(planned), session);
        case NodeReplacement.Feasibility.Possible rebuild -> {
          show(session, rebuild);
          if (isDryRun) {
            yield Result.ATTENTION;
          }
          Apply.Approver approver =
              new InteractiveApprover(session).after(_ -> isApproved(rebuild, recreate));
          String text = invocation.source().text();
          RecordedApply apply = RecordedApply.ofEdit(session, text, text);
          Result result = apply.finish(apply.run(context, approver), context);
          session.showStatus();
          yield result;
        }
      };
    }
  }

  private static void show(Session session, NodeReplacement.Feasibility.Possible rebuild) {
    session.show(rebuild.planned());
    session.say(rebuild.node() + " is new:");
    rebuild
        .sources()
        .forEach(
            (resource, from) ->
                session.say(
                    "  - its replica of %s is resynced from %s, which alone has the data until then"
                        .formatted(resource, from)));
    rebuild
        .lost()
        .forEach(
            layer ->
                session.say(
                    "  - %s was on the old server only: it is recreated, empty".formatted(layer)));
  }

  private boolean isApproved(NodeReplacement.Feasibility.Possible rebuild, String recreate) {
    if (rebuild.lost().isEmpty()) {
      return invocation.agrees();
    }
    String name = rebuild.node().text();
    if (recreate.equals(name)) {
      return true;
    }
    String lost = rebuild.lost().stream().map(LayerName::text).collect(Collectors.joining(", "));
    Approver approver = invocation.frontend().approver();
    if (invocation.yes() || !approver.isInteractive()) {
      throw new UserException(
          "the data of %s was on the old server only. To recreate it empty: --recreate %s. Nothing was changed."
              .formatted(lost, name));
    }
    return approver.confirm(
        "The data of %s is not restored by this. To go on, type the node's name:".formatted(lost),
        name);
  }

  /** Detaches the caches that were on a lost device, and removes it from its volume group. */
  public Result cacheDevice(String group) {
    try (Session session = invocation.open("cairn replace " + node + " " + group, isDryRun)) {
      NodeName named = session.node(node);
      Context context = session.survey();
      Plan plan =
          switch (NodeReplacement.lostDevice(context, session.layer(group), named)) {
            case Refusal(var why, var correction) -> throw UserException.refused(why, correction);
            case NodeReplacement.DeviceRemoval.Possible(var steps) -> steps;
          };
      session.show(plan);
      if (isDryRun) {
        return Result.ATTENTION;
      }
      if (!invocation.agrees()) {
        throw UserException.notApproved();
      }
      if (!session.run(plan)) {
        return Result.FAILED;
      }
      session.say(
          "%s on %s goes on without the lost device. Once a blank one is at the path in the file:\n  cairn apply"
              .formatted(group, named));
      session.showStatus();
      return Result.DONE;
    }
  }
}

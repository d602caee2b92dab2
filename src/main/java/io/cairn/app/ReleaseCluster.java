package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.graph.Layer;
import io.cairn.handover.ReleasePlanner;
import io.cairn.plan.Plan;
import java.util.Optional;

/** {@code cairn release}: gives an adopted cluster back to its former configuration. */
public record ReleaseCluster(Invocation invocation) {
  public Result run(boolean isDryRun) {
    try (Session session = invocation.open("cairn release", isDryRun)) {
      Context context = session.survey();
      for (Layer layer : new AdminStates(context).layers()) {
        // the former cluster manager could not start its unit
        ControlLayer.requireUnmarked(layer, context);
      }
      ReleasePlanner release = new ReleasePlanner(context);
      Optional<String> obstacle = release.obstacle();
      if (obstacle.isPresent()) {
        throw new UserException(obstacle.get() + ". Nothing was changed.");
      }
      Plan plan = Plan.of(release.steps());
      session.show(plan);
      if (isDryRun) {
        return Result.DONE;
      }
      invocation.requireAgreement(Approval.QUESTION, "yes");
      // not in Cairn's maintenance mode, whose lease would outlive Cairn's Pacemaker
      if (!session.isComplete(session.connection().runAsItIs(plan))) {
        return Result.FAILED;
      }
      session.say("The cluster runs with its former configuration again.");
      return Result.DONE;
    }
  }
}

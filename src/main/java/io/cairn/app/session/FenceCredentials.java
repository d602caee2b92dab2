package io.cairn.app.session;

import io.cairn.app.port.Frontend;
import io.cairn.app.port.UserException;
import io.cairn.contract.Context;
import io.cairn.engine.pacemaker.FenceDevice;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Fence;
import io.cairn.host.ScriptOutcome;
import io.cairn.operate.Apply;
import io.cairn.plan.Planner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Gives the nodes the passwords of the fence devices, once a plan is approved. */
public record FenceCredentials(Session session, Context before, Apply.Approver approver)
    implements Apply.Approver {

  /** The source of passwords: the lab for its own BMCs, otherwise the operator. */
  public static Function<FenceDevice, String> source(Session session) {
    Invocation invocation = session.invocation();
    return invocation.isLab()
        ? _ -> invocation.lab(session.cluster()).bmcPassword()
        : new Asked(invocation.frontend(), new HashMap<>())::of;
  }

  /** Stores the password on every reachable node, then fails if any node was unreachable. */
  public static void give(Session session, FenceDevice device, String password) {
    List<String> without = new ArrayList<>();
    for (NodeName node : PacemakerOperations.members(session.cluster())) {
      if (!(session.connection().tell(node, PacemakerOperations.takePassword(device), password)
              instanceof ScriptOutcome.Ended(var reply))
          || !reply.ok()) {
        without.add(node.text());
      }
    }
    if (!without.isEmpty()) {
      throw new UserException(
          "%1$s did not receive the password of %2$s. When it answers: cairn bmc %3$s"
              .formatted(String.join(", ", without), device.words(), device.node()));
    }
  }

  /**
   * The passwords that the operator has typed.
   *
   * @param ofCloud by user name: a cloud user who fences all instances is asked for once
   */
  private record Asked(Frontend frontend, Map<String, String> ofCloud) {
    String of(FenceDevice device) {
      return device.fence().protocol() instanceof Fence.Protocol.OpenStack
          ? ofCloud.computeIfAbsent(
              device.fence().user(),
              user ->
                  frontend.secretLine("Password of the cloud's user " + user + ", for fencing: "))
          : frontend.secretLine("Password of " + device.words() + ": ");
    }
  }

  @Override
  public boolean approves(Planner.Result planned) {
    if (!approver.approves(planned)) {
      return false;
    }
    Function<FenceDevice, String> passwords = source(session);
    for (FenceDevice device : PacemakerOperations.withoutPassword(before)) {
      give(session, device, passwords.apply(device));
    }
    return true;
  }

  @Override
  public boolean approvesMore(Planner.Result more) {
    return approver.approvesMore(more);
  }
}

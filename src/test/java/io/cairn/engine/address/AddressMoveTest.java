package io.cairn.engine.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.Context;
import io.cairn.engine.Stack;
import io.cairn.engine.pacemaker.PacemakerEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A floating IP over a service without storage. */
final class AddressMoveTest {
  private static final NodeName N2 = new NodeName("n2");

  private final Stack stack =
      Stack.of(
              """
              web: { type: service, nodes: [n1, n2], unit: nginx }
              ip:  { type: vip, over: web, network: lan, address: 10.1.0.30/24 }
              """)
          .with(new ServiceEngine())
          .with(new AddressEngine());

  private AddressMove move(String serviceOnN2) {
    stack
        .node("n1")
        .reply("service:web", "unit active\n")
        .reply("address:ip", "active enabled success\n2: br0 inet 10.1.0.30/24\n");
    stack
        .node("n2")
        .reply("service:web", serviceOnN2)
        .reply("address:ip", "active enabled success\n");
    return new AddressMove((Layer.Address) stack.layer("ip"), stack.context());
  }

  @Test
  void serviceStartsOnEveryNodeBeforeKeepalived() {
    stack.node("n1");
    stack.node("n2");
    Context context = stack.context();
    Plan plan =
        Plan.of(
            context.engines().all().stream()
                .flatMap(engine -> engine.plan(context).stream())
                .toList());
    assertThat(plan.after("ip/start@n1")).contains("web/start@n1");
    assertThat(plan.after("ip/start@n2")).contains("web/start@n2");
  }

  @Test
  void moveRanksAllNodesAndThenWaitsOnTheTarget() {
    AddressMove move = move("unit active\n");
    assertThat(move.obstacle(N2)).isEmpty();
    assertThat(Plan.of(move.steps(N2)).after("ip/take@n2"))
        .containsExactlyInAnyOrder("ip/rank@n1", "ip/rank@n2");
  }

  @Test
  void refusesANodeWhoseServiceDoesNotAnswer() {
    assertThat(move("unit active\nsilent yes\n").obstacle(N2))
        .contains("web on n2 is not ready: the service runs, but does not answer.");
  }

  @Test
  void automaticFailoverNeedsNoPacemaker() throws IOException {
    Stack web =
        Stack.file(Files.readString(Path.of("examples/web.yaml")) + "failover: automatic\n");
    assertThat(new PacemakerEngine().probes(web.context().cluster(), new NodeName("web1")))
        .isEmpty();
    assertThat(new PacemakerEngine().plan(web.context())).isEmpty();
  }
}

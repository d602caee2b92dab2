package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.machine.VmEngine;
import io.cairn.handover.HandOverEngine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The plan and the status of nodes on which Pacemaker is not set up yet. */
class SetupTest {
  private static final PacemakerEngine ENGINE = new PacemakerEngine();

  private static Stack xenPair(String more) {
    Stack stack =
        Stack.file(
                """
                cluster: test
                nodes:
                  n1: { ssh: root@10.1.0.5, fence: { ipmi: 10.1.9.5, user: cairn } }
                  n2: { ssh: root@10.1.0.6, fence: { ipmi: 10.1.9.6, user: cairn } }
                layers:
                  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: n1 }
                  web: { type: xen, over: r0, image: debian/12 }
                failover: automatic
                """
                    + more)
            .withDrbd(Map.of("r0", "n1"))
            .with(new VmEngine())
            .with(new HandOverEngine())
            .with(ENGINE);
    stack.node("n1").reply("machine:run:web", "processor yes\n");
    stack.node("n2");
    return stack;
  }

  private static List<Health> health(Stack stack) {
    return ENGINE.nodeStates(stack.context()).stream().map(NodeState::health).toList();
  }

  private static List<String> errors(Stack stack) {
    return ENGINE.check(stack.context()).stream()
        .filter(finding -> finding.severity() == Finding.Severity.ERROR)
        .map(finding -> finding.code() + " " + finding.place())
        .toList();
  }

  @Test
  void waitsUntilEveryNodeRunsXen() {
    Stack stack = xenPair("");
    assertThat(Stack.text(ENGINE.plan(stack.context()))).doesNotContain("authentication key");

    stack.node("n2").reply("machine:run:web", "processor yes\n");
    assertThat(Stack.text(ENGINE.plan(stack.context()))).contains("authentication key");
  }

  @Test
  void refusesAVmThatARunningPacemakerCouldNotStart() {
    Stack stack = xenPair("");
    stack.node("n1").reply("pacemaker:node", "decides\n");
    assertThat(errors(stack)).as("only the standby lacks Xen").isEmpty();

    stack.node("n1").reply("machine:run:web", "");
    assertThat(errors(stack)).containsExactly("HA-21 n1: web");

    stack.node("n1").reply("pacemaker:node", "");
    assertThat(errors(stack)).as("the setup can wait").isEmpty();
  }

  @Test
  void isDegradedEvenIfTheFileAllowsAdoption() {
    assertThat(health(xenPair(""))).containsExactly(Health.DEGRADED, Health.DEGRADED);
    assertThat(health(xenPair("adopt: true\n"))).containsExactly(Health.DEGRADED, Health.DEGRADED);
  }
}

package io.cairn.engine.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Action;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WireGuardEngineTest {
  private static final String FILE =
      """
      cluster: two
      nodes:
        a: { ssh: root@198.51.100.5, address: 10.99.0.1 }
        b: { ssh: root@203.0.113.9, address: 10.99.0.2 }
      networks:
        wan: { subnet: 10.99.0.0/24, interface: wan0, wireguard: { port: 51820 } }
      layers:
        r0: { type: drbd, over: /dev/disk/by-id/virtio-data }
      """;

  private static final String PROBE = "wireguard:wan0";
  private final WireGuardEngine engine = new WireGuardEngine();

  /** The probe's output on a healthy node, with short keys. */
  private static String healthy(int own, int other, String peer) {
    return """
        key K%1$d
        stored %3$s K%2$d
        built 10.99.0.%1$d/24
        unit enabled
        link 4: wan0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1370 qdisc noqueue link/ether 02:ca:0a:63:00:0%1$d brd ff:ff:ff:ff:ff:ff
        address 10.99.0.%1$d/24
        sealed
        running
        using K%1$d
        loaded K%2$d 10.99.0.%2$d/32
        answers 10.99.0.%2$d
        """
        .formatted(own, other, peer);
  }

  /** Nodes that were built from {@link #FILE}, seen with that file. */
  private static Stack built(String file) {
    Stack stack = Stack.file(file);
    Cluster cluster = Stack.file(FILE).context().cluster();
    for (NodeName node : cluster.nodes().keySet()) {
      TunnelConfig config = TunnelConfig.on(node, cluster).getFirst();
      for (ManagedFile each : List.of(config.unit(), config.script(config.paths().script()))) {
        stack.node(node.text()).file(each.path(), each.text());
      }
      stack.node(node.text()).reply(NotifyMarker.PROBE, "tunnel installed wan0\n");
    }
    stack.node("a").reply(PROBE, healthy(1, 2, "b"));
    stack.node("b").reply(PROBE, healthy(2, 1, "a"));
    return stack;
  }

  @Test
  void aBuiltTunnelIsHealthyAndNeedsNothing() {
    Context context = built(FILE).context();

    assertThat(engine.plan(context)).isEmpty();
    assertThat(engine.nodeStates(context))
        .extracting(NodeState::health)
        .containsExactly(Health.OK, Health.OK);
  }

  @Test
  void aReplacedNodeGetsANewKeyAndItsPeerLoadsIt() {
    Stack stack = built(FILE);
    stack.node("b").reply(PROBE, "unit \n").noFile("/var/lib/cairn/wireguard/wan0/up");

    List<Step> steps = engine.plan(stack.context());

    assertThat(Stack.ids(steps))
        .containsExactly(
            "wireguard/carry-wan0-b@a",
            "wireguard/start-wan0@a",
            "wireguard/key-wan0@b",
            "wireguard/carry-wan0-a@b",
            "wireguard/change-wan0@b",
            "wireguard/confirm-wan0@b");
    assertThat(steps).extracting(Step::effect).containsOnly(Effect.SAFE);
    assertThat(((Action.Carry) steps.getFirst().action()).read().toShell())
        .startsWith("wg pubkey <");
  }

  @Test
  void aChangeArmsItsRollbackBeforeItRuns() {
    List<Step> steps = engine.plan(built(FILE.replace("51820", "51821")).context());

    assertThat(steps.getFirst().effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(Stack.text(steps.subList(0, 2)))
        .containsSubsequence(
            "systemd-run",
            "$ sh /var/lib/cairn/wireguard/wan0/tried",
            "1370 bytes reach b",
            "systemctl stop",
            "mv --");
  }

  @ParameterizedTest
  @CsvSource({
    "'UP,', WG-01, 1",
    "running, WG-01, 1",
    "sealed, WG-01, 1",
    "enabled, WG-01, 1",
    "loaded, WG-01, 1",
    "using, WG-01, 1",
    "1370, WG-01, 1",
    "answers, WG-02, 0"
  })
  void reportsWhatIsMissingAndRepairsItsOwnEnd(String missing, String code, int steps) {
    Stack stack = built(FILE);
    stack.node("a").reply(PROBE, healthy(1, 2, "b").replace(missing, ""));

    assertThat(engine.nodeStates(stack.context()).getFirst().findings())
        .extracting(Finding::code)
        .containsExactly(code);
    assertThat(engine.plan(stack.context())).hasSize(steps);
    assertThat(engine.check(stack.context())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 'link 2: wan0: <UP> link/none', WG-03",
    "0, built 10.99.0.7/24, WG-04",
    "1, '', WG-05"
  })
  void refusesWhatItCannotChangeSafely(int exit, String reply, String code) {
    Stack stack = built(FILE);
    stack.node("a").reply(PROBE, new Reply(exit, reply, ""));

    assertThat(engine.check(stack.context())).extracting(Finding::code).containsExactly(code);
  }

  @Test
  void anUndeclaredTunnelIsRemovedUnderAGuard() {
    List<Step> steps =
        engine.plan(built(FILE.replace(", wireguard: { port: 51820 }", "")).context());

    assertThat(Stack.ids(steps))
        .containsExactly("wireguard/remove-wan0@a", "wireguard/remove-wan0@b");
    assertThat(steps).allMatch(step -> !step.guards().isEmpty());
  }

  @Test
  void checkNotesPublicAddressesUnlessTheyAreInATunnel() {
    String file = FILE.replace("10.99.0.", "192.0.2.");
    String plain = file.replace(", wireguard: { port: 51820 }", "");

    assertThat(new DrbdEngine().check(Stack.file(file).context().cluster())).isEmpty();
    assertThat(new DrbdEngine().check(Stack.file(plain).context().cluster()))
        .extracting(Finding::code)
        .containsExactly("DRBD-07");
  }
}

package io.cairn.engine.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.engine.pacemaker.PacemakerEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.operate.ClusterConnection;
import io.cairn.operate.FloatingIpMove;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.run.RunEvent;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    return new AddressMove((Vip) stack.layer("ip"), stack.context());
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
  void takeoverFromADeadServiceIsNotDelayed() {
    Context context = move("unit active\n").context();
    assertThat(Stack.text(new AddressEngine().plan(context)))
        .contains("fall 2", "rise 10", "weight -100")
        .doesNotContain("preempt_delay");
  }

  @Test
  void failedMoveRestoresThePriorities(@TempDir Path directory) {
    assertThat(failedMove(directory, "").notRestored()).isEmpty();
    assertThat(directory.resolve("n1/address-ip.priority")).hasContent("50");
    assertThat(directory.resolve("n2/address-ip.priority")).hasContent("0");
  }

  @Test
  void rollbackGoesOnWithoutANodeThatHasFailed(@TempDir Path directory) {
    FloatingIpMove.Outcome outcome = failedMove(directory, "sync() { false; }");
    assertThat(outcome.notRestored()).containsExactly(new NodeName("n1"));
    assertThat(directory.resolve("n2/address-ip.priority")).hasContent("0");
  }

  /** An earlier move has preferred n1, and the address never arrives on n2. */
  private FloatingIpMove.Outcome failedMove(Path directory, String onN1) {
    stack.node("n1").file("/var/lib/cairn/address-ip.priority", "50\n");
    AddressMove move = move("unit active\n");
    List<Host> hosts =
        List.of(new Node(new NodeName("n1"), directory, onN1), new Node(N2, directory, ""));
    Context context = move.context();
    FloatingIpMove.Outcome outcome =
        FloatingIpMove.run(
            new ClusterConnection(context.cluster(), context.engines(), hosts, new Unwatched()),
            move,
            N2);
    assertThat(outcome.report().isComplete()).isFalse();
    return outcome;
  }

  /** A node without keepalived, whose /var/lib/cairn is a directory of the test. */
  private record Node(NodeName node, Path directory, String prelude) implements Host {
    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      String home = directory.resolve(node.text()).toString();
      String tools =
          "mkdir -p %s\nip() { :; }; sleep() { :; }; journalctl() { :; }\n".formatted(home);
      String text = tools + prelude + "\n" + script.replace("/var/lib/cairn", home);
      try {
        Process shell = new ProcessBuilder("sh", "-c", text).start();
        return new ScriptOutcome.Ended(new Reply(shell.onExit().join().exitValue(), "", ""));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void renew() {}

    @Override
    public void close() {}
  }

  private record Unwatched() implements ClusterConnection.Watcher {
    @Override
    public Journal journal() {
      return Journal.NONE;
    }

    @Override
    public void begins(Plan plan) {}

    @Override
    public void saw(RunEvent event) {}

    @Override
    public boolean isStopped() {
      return false;
    }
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

package io.cairn.engine.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The route commands of a floating IP: their loop, their steps and their state. */
final class RouteTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final String ROUTE =
      "address: 192.0.2.77, route: { run: put $CAIRN_SSH_HOST, check: get }";
  private final AddressEngine engine = new AddressEngine();
  private final Path root;

  RouteTest(@TempDir Path root) {
    this.root = root;
  }

  private Stack stack(String keys) {
    return Stack.of(
            """
    r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
    data: { type: ext4, over: r0, mount: /srv/data }
    ip:   { type: vip, over: data, %s }
    """
                .formatted(keys))
        .withDrbd(Map.of("r0", "n1"))
        .with(new FileSystemEngine())
        .with(engine);
  }

  /**
   * The runs and the pauses, each pause with the state, while the checks exit with these statuses.
   */
  private String loop(String checks, int run, String held) throws IOException {
    Stack stack = stack(ROUTE);
    Vip ip = (Vip) stack.layer("ip");
    FakePrograms node =
        new FakePrograms(root)
            .with("ip", "echo " + held)
            .with("put", "echo \"> put $1\"; exit " + run)
            .with("get", "s=$(head -n 1 checks); sed -i 1d checks; exit $s");
    node.write("checks", checks.replace(' ', '\n') + "\n");
    String script =
        new RouteUnit(ip, N1, stack.context().cluster()).script(ip.route().orElseThrow()).text();
    return node.run(
            "cd "
                + root
                + "\nsleep() { read -r s _ < state; echo \"> $s $1\"; [ -s checks ] || exit 0; }\n"
                + script.replace("/run/cairn-route-ip/", ""))
        .lines()
        .filter(line -> line.startsWith("> "))
        .map(line -> line.substring(2))
        .collect(Collectors.joining(", "));
  }

  @Test
  void retriesWithGrowingPauses() throws IOException {
    assertThat(loop("7 7 7 7 7 7 7 0", 7, "held").replace("put 10.1.0.5, failed ", ""))
        .isEqualTo("5, 10, 20, 40, 80, 120, 120, routed 30");
  }

  @Test
  void correctsALateRequestButNoLaterChange() throws IOException {
    assertThat(loop("0 1 0 0 0 0 0 0 7 1 7 0", 0, "held"))
        .isEqualTo(
            "routed 30, put 10.1.0.5, "
                + "routed 30, ".repeat(5)
                + "routed 300, unknown 5, elsewhere 10, elsewhere 20, routed 300");
  }

  @Test
  void claimsNothingAfterItWasCutOff() throws IOException {
    assertThat(loop("0 7 1", 0, "held")).isEqualTo("routed 30, unknown 5, elsewhere 10");
  }

  @Test
  void believesOnlyTheCheck() throws IOException {
    assertThat(loop("1 1", 0, "held")).isEqualTo("put 10.1.0.5, failed 5");
  }

  @Test
  void claimsNothingWithoutTheAddress() throws IOException {
    assertThat(loop("1", 0, "")).isEqualTo("failed 5");
  }

  private String applied(String keys, String state) {
    Stack stack = stack(keys);
    stack
        .node("n1")
        .filesOf(engine.plan(stack.context()), "n1")
        .reply(
            "address:ip", "active static success\nroute " + state + "\n1: lo inet 192.0.2.77/32\n");
    return engine.states(stack.context()).getFirst().health()
        + " "
        + engine.plan(stack.context()).stream().map(Step::why).toList();
  }

  @Test
  void onlyACheckedRouteIsHealthyAndRetriesNeedNoStep() {
    assertThat(
            Stream.of(
                    "routed",
                    "pending",
                    "failed why",
                    "unknown why",
                    "elsewhere",
                    "stopped",
                    "disabled")
                .map(state -> applied(ROUTE, state)))
        .containsExactly(
            "OK []",
            "BUSY []",
            "FAILED []",
            "DEGRADED []",
            "FAILED [routed elsewhere]",
            "DEGRADED [route not running]",
            "DEGRADED [they are not as declared]");
  }

  @Test
  void removesARouteThatTheFileHasDropped() {
    assertThat(applied("network: lan, address: 10.1.0.30", "routed"))
        .isEqualTo("OK [the file no longer has 'route']");
  }
}

package io.cairn.contract.readiness;

import static io.cairn.contract.LoopbackServer.ready;
import static io.cairn.contract.LoopbackServer.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.contract.LayerEngine;
import io.cairn.contract.LayerState;
import io.cairn.contract.LoopbackServer.Result;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.systemd.UnitStates;
import io.cairn.engine.address.AddressEngine;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.lxc.LxcEngine;
import io.cairn.engine.machine.VmEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From {@code ready} in the cluster file to the health check, the start and the status. */
final class ReadinessProbeTest {
  private static final String BASE =
      """
      r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
      data: { type: ext4, over: r0, mount: /srv/data }
      ip:   { type: address, over: data, network: lan, address: 10.1.0.30/24 }
      """;
  private static final String SERVICE = "type: service, over: [data, ip], unit: db.service";
  private static final String VM = "type: kvm, over: data, image: debian/13, network: lan";

  @Test
  void serviceIsAskedInTheProtocolOfItsPortAtItsFloatingIp() {
    HealthCheck check = check(new ServiceEngine(), SERVICE + ", ready: 5432").orElseThrow();
    assertThat(check.unit()).isEqualTo("db.service");
    assertThat(check.tolerance()).isEqualTo(Duration.ofSeconds(30));
    assertThat(check.script())
        .endsWith("' ready postgresql guess '' 5432 10.1.0.30 '' /")
        .doesNotContain("ask_mysql", "http_request");
  }

  @Test
  void commandStaysAsItIs() {
    assertThat(check(new ServiceEngine(), SERVICE + ", ready: db-ping -q, ready-timeout: 2m"))
        .contains(
            new HealthCheck("db.service", "timeout 10 sh -c 'db-ping -q'", Duration.ofMinutes(2)));
    assertThat(ReadinessProbe.remote(ready("db-ping"), IpAddress.parse("10.1.0.30").orElseThrow()))
        .isEmpty();
  }

  @Test
  void withoutReadyThereIsNoCheck() {
    assertThat(check(new ServiceEngine(), SERVICE)).isEmpty();
    assertThat(check(new VmEngine(), VM)).isEmpty();
  }

  @Test
  void containerIsAskedInside() {
    String container = "type: lxc, over: data, image: debian/13, ready: redis://";
    assertThat(check(new LxcEngine(), container).orElseThrow().script())
        .startsWith("timeout -k 1 13 lxc-attach ")
        .endsWith("' ready redis strict '' 6379 '' '' /");
  }

  @Test
  void vmIsAskedAtItsAddressUnlessTheUrlHasHost() {
    String vm = VM + ", address: 10.1.0.40/24, ready: ";
    assertThat(check(new VmEngine(), vm + "http://:8000/up").orElseThrow().script())
        .endsWith("' ready http strict 10.1.0.40 8000 '' '' /up");
    assertThat(check(new VmEngine(), vm + "https://web.test").orElseThrow().script())
        .endsWith("' ready https strict web.test 443 '' web.test /");
  }

  @Test
  void floatingIpIsLookedUpInTheKernel() {
    Stack stack = Stack.of(BASE);
    HealthCheck check =
        new AddressEngine()
            .healthCheck(stack.layer("ip"), new NodeName("n1"), stack.context().cluster())
            .orElseThrow();
    assertThat(check.unit()).isEqualTo("cairn-address-ip.service");
    assertThat(check.tolerance()).isZero();
    assertThat(run("ip() { echo \"$*\"; }; " + check.script())).isEqualTo(new Result(0, ""));
    assertThat(run("ip() { :; }; " + check.script()))
        .isEqualTo(new Result(1, "10.1.0.30 is not on br0\n"));
  }

  @Test
  void portOfUrlIsOpenedUnlessItIsOnLoopback() {
    assertThat(service("https://").port()).contains(443);
    assertThat(service("http://localhost:9000/health").port()).isEmpty();
    assertThat(service("'tcp://[::1]:9000'").port()).isEmpty();
  }

  @Test
  void refusesWhatCannotBeAsked() {
    for (String keys :
        List.of(
            SERVICE + ", ready: ftp://",
            SERVICE + ", ready: tcp://db",
            SERVICE + ", ready: http://:70000",
            SERVICE + ", ready: postgresql://user:secret@db",
            SERVICE + ", ready: postgresql://db/app",
            SERVICE + ", ready: 80, ready-timeout: 9s",
            SERVICE + ", ready: 80, ready-timeout: 2h",
            SERVICE + ", ready: 80, ready-timeout: 9",
            SERVICE + ", ready-timeout: 30s",
            VM + ", ready: 80",
            VM + ", address: 10.1.0.40, ready: http://localhost")) {
      assertThatThrownBy(() -> stack(keys), keys).hasMessageContaining("ready");
    }
  }

  @Test
  void statusTellsStartingFromSilent() {
    assertThat(status("true")).isEqualTo("OK db.service");
    assertThat(status("echo replaying >&2; exit 75")).isEqualTo("BUSY db.service: replaying");
    assertThat(status("echo first >&2; echo last >&2; exit 1"))
        .isEqualTo("FAILED the service runs, but does not answer: last");
    assertThat(status("false")).isEqualTo("FAILED the service runs, but does not answer");
  }

  @Test
  void statusShowsVmThatDoesNotAnswer() {
    Stack stack = stack(VM + ", address: 10.1.0.40, ready: 80").withDrbd(Map.of("r0", "n1"));
    stack
        .node("n1")
        .reply(
            "machine:run:x", "unit active\nstate running\nprocessor yes\nsilent yes\nreason why\n");
    assertThat(first(new VmEngine(), stack))
        .isEqualTo("FAILED the VM is running but does not answer: why");
  }

  @Test
  void startWaitsLongerForServerThatIsStarting(@TempDir Path directory) {
    Path clock = directory.resolve("uptime");
    assertThat(await(clock, "[ $(cat %s) -gt 1000 ] || exit 75".formatted(clock)))
        .isEqualTo(new Result(0, ""));
    assertThat(
            await(clock, "[ $(cat %s) -gt 1000 ] || { echo closed >&2; exit 1; }".formatted(clock)))
        .isEqualTo(new Result(1, "x runs and does not answer: closed\n"));
    assertThat(await(clock, "exit 75").status()).isOne();
  }

  /** Waits on a clock on which each pause takes 100 seconds. */
  private static Result await(Path clock, String command) {
    return run(
        "set -eu; echo 0 > %1$s; progress() { :; }; sleep() { echo $(($(cat %1$s) + 100)) > %1$s; }\n"
                .formatted(clock)
            + ReadinessProbe.await(service("80"), ReadinessProbe.test(ready(command)))
                .replace("/proc/uptime", clock.toString()));
  }

  /** The real probe, under the real shell, with an active unit. */
  private static String status(String command) {
    Stack stack = stack(SERVICE + ", ready: '" + command + "'").withDrbd(Map.of("r0", "n1"));
    ServiceEngine engine = new ServiceEngine();
    List<Probe> probes = engine.probes(stack.context().cluster(), new NodeName("n1"));
    Probe probe =
        probes.stream().filter(each -> each.name().equals("service:x")).findAny().orElseThrow();
    String systemctl = "systemctl() { echo db.service loaded active running; }\n";
    stack
        .node("n1")
        .reply(probe.name(), run(systemctl + UnitStates.script(probes) + probe.script()).output());
    return first(engine, stack);
  }

  private static String first(LayerEngine engine, Stack stack) {
    LayerState state =
        engine
            .states(
                stack.with(new FileSystemEngine()).with(new AddressEngine()).with(engine).context())
            .getFirst();
    return state.health() + " " + state.detail();
  }

  private static Service service(String ready) {
    return (Service) stack(SERVICE + ", ready: " + ready).layer("x");
  }

  private static Optional<HealthCheck> check(Monitored engine, String keys) {
    Stack stack = stack(keys);
    return engine.healthCheck(stack.layer("x"), new NodeName("n1"), stack.context().cluster());
  }

  private static Stack stack(String keys) {
    return Stack.of(BASE + "x: { " + keys + " }\n");
  }
}

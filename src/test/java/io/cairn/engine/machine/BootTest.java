package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.contract.Unprivileged;
import io.cairn.contract.step.Step;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A VM has what its boot loader needs, and is not called running until it has booted. */
class BootTest {
  private static final VmEngine ENGINE = new VmEngine();
  private static final NodeName N1 = new NodeName("n1");
  private static final String PROBE = "machine:run:web";
  private static final String VIDEO = "(?s) *<graphics .*</video>\n";

  private final Unprivileged shell;
  private final FakePrograms files;

  BootTest(@TempDir Path directory) {
    shell = new Unprivileged(directory);
    files = new FakePrograms(directory);
  }

  private static Stack stack(String type, String image) {
    return Stack.of(
            """
            r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
            web: { type: %s, over: r0, image: %s, network: lan }
            """
                .formatted(type, image))
        .withDrbd(Map.of("r0", "n1"))
        .with(ENGINE);
  }

  private static String domain(Stack stack) {
    VirtualMachine web = (VirtualMachine) stack.layer("web");
    return new DomainXml(
            web,
            stack.context().cluster(),
            VmDisk.of(web, N1, stack.context()),
            List.of(),
            volume -> new DevicePath("/dev/vg/" + volume),
            true)
        .text();
  }

  @ParameterizedTest
  @CsvSource({"debian/13", "/srv/installer.iso"})
  void everyVmHasOneVideoDevice(String image) {
    assertThat(domain(stack("kvm", image))).containsOnlyOnce("<model type='vga'/>");
  }

  @Test
  void theRestoreTestHasOneToo() {
    assertThat(VmRestoreCheck.file().text()).contains(" -device VGA ");
  }

  private static List<String> planForOneStartedWithoutVideo(String reply) {
    Stack stack = stack("kvm", "debian/13");
    stack
        .node("n1")
        .reply(PROBE, "processor yes\nstate running\n" + reply)
        .file("/run/cairn/machines/web.started", domain(stack).replaceAll(VIDEO, ""));
    return ENGINE.plan(stack.context()).stream().map(Step::id).toList();
  }

  @Test
  void oneThatWorksWithoutAVideoDeviceIsNotRestartedForIt() {
    assertThat(planForOneStartedWithoutVideo("")).containsExactly("web/register@n1");
  }

  @Test
  void oneWithoutAScreenIsNotRestartedForIt() {
    Stack stack = stack("kvm", "debian/13");
    stack
        .node("n1")
        .reply(PROBE, "processor yes\nstate running\nunbooted 900\n")
        .file("/run/cairn/machines/web.started", domain(stack).replace(DomainXml.SCREEN, ""));

    assertThat(domain(stack)).containsOnlyOnce("<listen type='socket'/>");
    assertThat(ENGINE.plan(stack.context()))
        .extracting(Step::id)
        .containsExactly("web/register@n1");
  }

  @Test
  void oneThatHasNotBootedWithoutItIsRestarted() {
    assertThat(planForOneStartedWithoutVideo("unbooted 900\n")).contains("web/restart@n1");
  }

  /** The real probe, with the test's files in the place of the kernel's. */
  private LayerState state(Stack stack) {
    String probe =
        ENGINE.probes(stack.context().cluster(), N1).stream()
            .filter(each -> each.name().equals(PROBE))
            .findAny()
            .orElseThrow()
            .script();
    String node =
        """
        chmod -R u+x bin; for each in sys run proc; do mount --bind $each /$each; done
        PATH=/srv/bin:$PATH; set +eu; unit() { :; }; kill() { :; }
        """;
    stack.node("n1").reply(PROBE, shell.run(node + probe.replace("/usr/local/lib/cairn", "bin")));
    return ENGINE.states(stack.context()).getFirst();
  }

  private void qemu(int age, int written, int packets) throws IOException {
    files.with("true", "");
    files.write(
        "run/libvirt/qemu/web.xml",
        "<domstatus state='running' reason='booted' pid='77'>\n  <target dev='vnet3'/>\n");
    files.write("proc/uptime", (5000 + age) + ".00 0.00\n");
    files.write("proc/77/stat", "77 (qemu-system-x86) S" + " 0".repeat(18) + " 500000 0\n");
    files.write("proc/77/io", "wchar: 9\nwrite_bytes: " + written + "\ncancelled_write_bytes: 0\n");
    files.write("sys/class/net/vnet3/statistics/rx_packets", packets + "\n");
  }

  private void xen(int age, int written, int packets) throws IOException {
    files.with("xen.sh", "echo running").with("xl", "echo 4").with("xenstore-read", "echo 5000.25");
    files.with("date", "echo " + (5000 + age));
    files.write("run/empty", "");
    files.write("proc/xen/capabilities", "control_d\n");
    files.write("sys/bus/xen-backend/devices/vbd-4-51712/statistics/wr_req", written + "\n");
    files.write("sys/class/net/vif4.0/statistics/rx_packets", packets + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "kvm, 20, 0, 0, BUSY, booting",
    "kvm, 300, 0, 0, FAILED, not booted",
    "kvm, 300, 4096, 0, OK, running",
    "kvm, 300, 0, 1, OK, running",
    "xen, 20, 0, 0, BUSY, booting",
    "xen, 300, 0, 0, FAILED, not booted",
    "xen, 300, 1, 0, OK, running",
    "xen, 300, 0, 1, OK, running"
  })
  void itRunsOnceItHasWrittenToItsDiskOrSentAPacket(
      String type, int age, int written, int packets, Health health, String role)
      throws IOException {
    if (type.equals("kvm")) {
      qemu(age, written, packets);
    } else {
      xen(age, written, packets);
    }
    assertThat(state(stack(type, "debian/12")))
        .extracting(LayerState::health, LayerState::role)
        .containsExactly(health, role);
  }

  @Test
  void anInstallerMayWaitForAPerson() throws IOException {
    qemu(900, 0, 0);
    assertThat(state(stack("kvm", "/srv/installer.iso")).health()).isEqualTo(Health.OK);
  }

  @Test
  void aCounterThatCannotBeReadIsNotZero() throws IOException {
    qemu(900, 0, 0);
    files.write("proc/77/io", "");
    assertThat(state(stack("kvm", "debian/13")).health()).isEqualTo(Health.OK);
  }
}

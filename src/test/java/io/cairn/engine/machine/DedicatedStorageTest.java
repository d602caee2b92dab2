package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A VM with {@code disks} in its {@code storage}, and the hardware of Windows. */
final class DedicatedStorageTest {
  private static final VmEngine ENGINE = new VmEngine();
  private static final String DISKS = "disks: { system: 1G, data: 2G }";
  private static final String LAYERS =
      """
      vg: { type: vg, over: /dev/disk/by-id/virtio-data }
      web:
        type: kvm
        storage: { over: vg, disks: { system: 1G, data: 2G } }
        image: /srv/Setup & more.ISO
        cdroms: [/srv/drivers.iso]
        os: windows
        cpus: 4
        firmware: uefi
        secure-boot: true
        tpm: true
        network: lan
        mac: 00-15-5D-01-02-03
        uuid: 4213A1B2-5C3D-4E6F-8A9B-0C1D2E3F4A5B
      """;
  private static final String ONE_DISK = LAYERS.replace(DISKS, "size: 1G").replace("tpm: true", "");

  private static Stack stack(String layers) {
    Stack stack =
        Stack.of(layers).withDrbd(Map.of("web-drbd", "n1")).with(ENGINE).with(new LvmEngine());
    stack.node("n1").reply("machine:run:web", "processor yes");
    return stack;
  }

  /** n1 has the VM as it was declared before. */
  private static Stack changed(String before, String now) {
    Stack stack = stack(now);
    stack
        .node("n1")
        .filesOf(ENGINE.plan(stack(before).context()), "n1")
        .reply("machine:run:web", "processor yes\ndefined 4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b");
    return stack;
  }

  private static List<String> codes(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(Finding::code).toList();
  }

  private static String definition(Stack stack) {
    VirtualMachine web = (VirtualMachine) stack.layer("web");
    NodeName node = new NodeName("n1");
    Context context = stack.context();
    return new Libvirt(web, context.cluster())
        .definition(node, VmFacts.of(web, context.facts(node).orElseThrow()), context)
        .text();
  }

  @Test
  void theDefinitionHasTheHardwareOfWindows() {
    Golden.check("machine/windows.xml", definition(stack(LAYERS)));
  }

  @Test
  void anUnchangedVmHasNoFinding() {
    assertThat(codes(changed(LAYERS, LAYERS))).isEmpty();
  }

  @Test
  void theLayoutDoesNotChange() {
    assertThat(codes(changed(ONE_DISK, LAYERS))).containsExactly("KVM-11");
    assertThat(codes(changed(LAYERS, ONE_DISK))).containsExactly("KVM-11");
  }

  @Test
  void theDisksKeepTheirOrder() {
    assertThat(codes(changed(LAYERS, LAYERS.replace(DISKS, "disks: { data: 2G, system: 1G }"))))
        .containsExactly("KVM-10");
  }

  @Test
  void anImageForALaterDiskIsReported() {
    String before = LAYERS.replace("Setup & more.ISO", "system.vmdk");
    Stack stack =
        changed(
            before,
            before.replace("2G }", "2G, logs: 1G }") + "  images: { web-logs: /srv/logs.vmdk }\n");
    stack
        .node("n1")
        .file("/run/cairn/machines/web.started", definition(stack(before)))
        .reply("machine:run:web", "state running");

    assertThat(codes(stack)).containsExactly("KVM-13");
  }

  @Test
  void theUuidDoesNotChange() {
    assertThat(codes(changed(LAYERS, LAYERS.replace("4213A1B2", "5213A1B2"))))
        .containsExactly("KVM-12");
  }

  @Test
  void aChangeOfSecureBootIsAnnounced() {
    assertThat(codes(changed(LAYERS, LAYERS.replace("secure-boot: true", ""))))
        .containsExactly("KVM-08");
  }

  @Test
  void destroyingTheVmWipesItsState() {
    Stack stack = stack(LAYERS).destroying("web");
    stack.node("n1").reply("machine:run:web", "state running");

    assertThat(
            Stack.text(ENGINE.destroy(stack.layer("web"), stack.context()))
                .lines()
                .filter(line -> line.contains("$ wipefs")))
        .map(line -> line.replaceFirst(".*--", ""))
        .containsExactly("data", "nvram", "tpm", "system");
  }

  @Test
  void keysAndUserDataRestartNoVm() {
    String linux = ONE_DISK.replace("os: windows", "");
    String more =
        linux
            + """
              ssh-keys: ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl o'brien: #1"]
              user-data: "#cloud-config\\npackages: [nginx]\\n"
            """;

    assertThat(definition(stack(more))).isEqualTo(definition(stack(linux)));
    assertThat(Stack.text(ENGINE.plan(changed(linux, more).context())))
        .contains("o''brien: #1'", "packages: [nginx]", "vendor-data");
  }
}

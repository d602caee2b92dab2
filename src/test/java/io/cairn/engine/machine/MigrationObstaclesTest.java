package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.graph.Drbd;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MigrationObstaclesTest {
  private static final String LAYERS =
      """
      r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
      web: { type: kvm, over: r0, image: debian/13, network: lan }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kvm | kvm |",
        "kvm | xen | only KVM guests are migrated",
        "prefer: n1 | prefer: n1, protocol: B | r0 does not use protocol C",
        "web: { type: kvm, over: r0 | 'fs: { type: ext4, over: r0, mount: /srv/fs }\nweb: { type: kvm, over: fs, size: 4G' | it is not the only layer over r0"
      })
  void inTheClusterFile(String from, String to, String obstacle) {
    Stack stack = Stack.of(LAYERS.replace(from, to));

    assertThat(
            MigrationObstacles.declared(
                    (VirtualMachine) stack.layer("web"),
                    (Drbd) stack.layer("r0"),
                    stack.context().cluster())
                .orElse(null))
        .isEqualTo(obstacle);
  }

  @ParameterizedTest
  @CsvSource({
    "running, processor yes;cpu 1, 1:10.0.2+ds-1,",
    "running, processor yes;cpu 1, 1:11.0.0+ds-1,",
    "paused, processor yes;cpu 1, 1:10.0.2+ds-1, it is not running",
    "running, processor yes;cpu 2, 1:10.0.2+ds-1, n1 and n2 differ in CPU model or features",
    "running, cpu 1, 1:10.0.2+ds-1, n1 and n2 differ in CPU model or features",
    "running, processor yes;cpu 1, 1:7.2+dfsg-7, n2 has an older QEMU than n1"
  })
  void onTheNodes(String state, String target, String qemu, String obstacle) {
    Stack stack = Stack.of(LAYERS).withDrbd(Map.of("r0", "n1")).with(new VmEngine());
    stack
        .node("n1")
        .reply("machine:run:web", "processor yes\ncpu 1\nstate " + state)
        .installed("qemu-system-x86", "1:10.0.13+ds-0+deb13u1");
    stack
        .node("n2")
        .reply("machine:run:web", target.replace(';', '\n'))
        .installed("qemu-system-x86", qemu);

    assertThat(
            MigrationObstacles.observed(
                    (VirtualMachine) stack.layer("web"),
                    new NodeName("n1"),
                    new NodeName("n2"),
                    stack.context())
                .orElse(null))
        .isEqualTo(obstacle);
  }

  @Test
  void aMissingPackageIsLeftToApply() {
    Stack stack = Stack.of(LAYERS).withDrbd(Map.of("r0", "n1")).with(new VmEngine());
    VirtualMachine web = (VirtualMachine) stack.layer("web");
    Libvirt.packages(web).forEach(name -> stack.node("n1").installed(name, "10.0"));
    stack.node("n1").reply("machine:run:web", "state running");
    stack.node("n2");
    NodeName from = new NodeName("n1");
    NodeName to = new NodeName("n2");

    assertThat(MigrationObstacles.observed(web, from, to, stack.context())).isEmpty();
    assertThat(MigrationObstacles.unapplied(web, from, to, stack.context()))
        .contains("n2 lacks the package libvirt-daemon-system");
  }
}

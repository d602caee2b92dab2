package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.Unprivileged;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NodeName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Xen boots what it can, and the rest is refused. */
class XenModeTest {
  private static final VmEngine ENGINE = new VmEngine();
  private static final String PROBE = "machine:run:web";
  private static final String PV =
      "type = \"pv\"\n    kernel = \"/usr/lib/grub-xen/grub-x86_64-xen.bin\"";
  private static final String PVH =
      "type = \"pvh\"\n    kernel = \"/usr/lib/grub-xen/grub-i386-xen_pvh.bin\"";

  private static Stack stack(String image, String reply) {
    Stack stack =
        Stack.of(
                """
                r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
                web: { type: xen, over: r0, image: %s }
                """
                    .formatted(image))
            .withDrbd(Map.of("r0", "n1"))
            .with(ENGINE);
    stack.node("n1").reply(PROBE, "processor yes\n");
    stack.node("n2").reply(PROBE, "processor yes\n" + reply);
    return stack;
  }

  private static String plan(Stack stack) {
    return Stack.text(ENGINE.plan(stack.context()));
  }

  private static List<String> findings(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(f -> f.code() + " " + f.place()).toList();
  }

  @Test
  void debian12IsParavirtualFromTheImageWithTheOrdinaryKernel() {
    Stack stack = stack("debian/12", "hvm no\n");
    assertThat(plan(stack)).contains(PV, "debian-12-generic-").doesNotContain(PVH, "genericcloud");
    assertThat(findings(stack)).isEmpty();
  }

  @Test
  void debian13IsPvh() {
    assertThat(plan(stack("debian/13", ""))).contains(PVH).doesNotContain(PV);
  }

  @Test
  void debian13IsRefusedForANodeWithoutHardwareVirtualization() {
    Stack stack = stack("debian/13", "hvm no\n");
    assertThat(findings(stack)).containsExactly("KVM-06 n2: web");
    assertThat(ENGINE.check(stack.context()))
        .map(Finding::severity)
        .containsOnly(Finding.Severity.ERROR);
  }

  @Test
  void thereALocalImageOfThatNameIsParavirtual() {
    Stack stack = stack("debian/13", "hvm no\nimage local\n");
    assertThat(plan(stack)).contains(PV).doesNotContain(PVH);
    assertThat(findings(stack)).isEmpty();
  }

  @Test
  void anExistingVmKeepsItsModeAlsoOnANewNode() {
    Stack stack = stack("debian/13", "hvm no\n");
    stack.node("n2").file("/etc/xen/web.cfg", "type = \"pv\"\n");
    assertThat(plan(stack)).contains(PV).doesNotContain(PVH);
    assertThat(findings(stack)).isEmpty();
  }

  @Test
  void pvhOnOneNodeSwitchesAll() {
    Stack stack = stack("/srv/own.qcow2", "");
    stack.node("n1").file("/etc/xen/web.cfg", "type = \"pv\"\n");
    stack.node("n2").file("/etc/xen/web.cfg", "type='pvh'\n");
    assertThat(plan(stack)).contains(PVH).doesNotContain(PV);
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', fpu vmx, true",
    "'', '', fpu svm_lock, false",
    "control_d, xen-3.0-x86_64 hvm-3.0-x86_64, fpu, true",
    "control_d, xen-3.0-x86_64, fpu vmx, false"
  })
  void xenIsAskedWhereItRunsAndElseTheProcessor(
      String role, String capabilities, String flags, boolean hasHvm, @TempDir Path directory) {
    Stack stack = stack("debian/13", "");
    String node =
        """
        mkdir -p proc/xen sys/hypervisor/properties
        echo '%s' > proc/xen/capabilities; echo '%s' > sys/hypervisor/properties/capabilities
        echo 'flags : %s' > proc/cpuinfo
        mount --bind sys /sys; mount --bind proc /proc; set +eu; unit() { :; }
        """
            .formatted(role, capabilities, flags);
    String probe =
        ENGINE.probes(stack.context().cluster(), new NodeName("n2")).stream()
            .filter(each -> each.name().equals(PROBE))
            .findAny()
            .orElseThrow()
            .script();
    stack.node("n2").reply(PROBE, new Unprivileged(directory).run(node + probe));
    assertThat(findings(stack).contains("KVM-06 n2: web")).isEqualTo(!hasHvm);
  }
}

package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.Unprivileged;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node's users cannot read a VM's disk file; with the real qemu-img. */
class DiskFileTest {
  private static final VmEngine ENGINE = new VmEngine();
  private static final String PROBE = "machine:file:web";
  private static final String DISK = "store/machines/web.qcow2";

  private final Path directory;
  private final Unprivileged shell;

  DiskFileTest(@TempDir Path directory) {
    this.directory = directory;
    shell = new Unprivileged(directory);
    assertThat(shell.run("mkdir store; truncate --size=1M image.raw")).isEmpty();
  }

  private Stack surveyed(String image) {
    Stack stack =
        Stack.of(
                """
                r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
                store: { type: ext4, over: r0, mount: /srv/store }
                web: { type: kvm, over: store, image: /srv/%s, size: 1G }
                """
                    .formatted(image))
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(ENGINE);
    stack.node("n1").disk("/dev/drbd0", "1G").mount("/srv/store", "/dev/drbd0", "ext4", "rw");
    List<Probe> probes =
        ENGINE.probes(stack.context().cluster(), new NodeName("n1")).stream()
            .map(probe -> new Probe(probe.name(), "mount --bind store store\n" + probe.script()))
            .toList();
    stack.node("n1").reply(PROBE, shell.run(probes, PROBE));
    return stack;
  }

  private static Step step(Stack stack, String id) {
    return ENGINE.plan(stack.context()).stream()
        .filter(step -> step.id().equals(id))
        .findAny()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"image.raw", "installer.iso"})
  void aNewOneIsPrivate(String image) throws IOException {
    assertThat(shell.run(step(surveyed(image), "web/create@n1"))).isEmpty();

    assertThat(shell.mode(DISK)).isEqualTo("rw-------");
    assertThat(Stack.ids(ENGINE.plan(surveyed(image).context())))
        .doesNotContain("web/create@n1", "web/restrict@n1");
  }

  @Test
  void aReadableOneIsRepairedWhileItsVmRuns() throws IOException {
    shell.run("mkdir store/machines; : > " + DISK);
    Stack stack = surveyed("image.raw");
    stack.node("n1").reply("machine:run:web", "state running\n");

    assertThat(shell.run(step(stack, "web/restrict@n1"))).isEmpty();

    assertThat(shell.mode(DISK)).isEqualTo("rw-------");
    assertThat(ENGINE.plan(stack.context())).map(Step::effect).containsOnly(Effect.SAFE);
  }

  @Test
  void noneIsWrittenBehindASymbolicLink() {
    shell.run("mkdir elsewhere; ln -s ../elsewhere store/machines");
    Stack stack = surveyed("image.raw");

    assertThat(shell.run(step(stack, "web/create@n1"))).endsWith("exit 1");

    assertThat(directory.resolve("elsewhere")).isEmptyDirectory();
    assertThat(ENGINE.check(stack.context())).map(Finding::code).containsExactly("KVM-07");
  }
}

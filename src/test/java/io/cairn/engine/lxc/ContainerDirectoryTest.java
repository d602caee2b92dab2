package io.cairn.engine.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.Unprivileged;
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

/** The node's users cannot enter a container's directory, nor supply one. */
class ContainerDirectoryTest {
  private static final LxcEngine ENGINE = new LxcEngine();
  private static final String PROBE = "lxc:container:web";

  private final Path directory;
  private final Unprivileged shell;
  private final Stack stack;

  ContainerDirectoryTest(@TempDir Path directory) {
    this.directory = directory;
    shell = new Unprivileged(directory);
    stack =
        Stack.of(
                """
                r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
                store: { type: ext4, over: r0, mount: /srv/store }
                web: { type: lxc, over: store, image: /srv/image.tar, privileged: true }
                """)
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(ENGINE);
    stack.node("n1").disk("/dev/drbd0", "1G").mount("/srv/store", "/dev/drbd0", "ext4", "rw");
    assertThat(shell.run("mkdir -p store image/etc; tar -C image -c -f image.tar .")).isEmpty();
  }

  private List<Step> plan() {
    String reply = shell.run(ENGINE.probes(stack.context().cluster(), new NodeName("n1")), PROBE);
    stack.node("n1").reply(PROBE, reply);
    return ENGINE.plan(stack.context());
  }

  private Step step(String id) {
    return plan().stream().filter(step -> step.id().equals(id)).findAny().orElseThrow();
  }

  @Test
  void aNewOneIsClosed() throws IOException {
    assertThat(shell.run(step("web/create@n1"))).isEmpty();

    assertThat(shell.mode("store/lxc/web")).isEqualTo("rwxr-x---");
    assertThat(Stack.ids(plan())).doesNotContain("web/restrict@n1");
  }

  @Test
  void anOpenOneIsRepaired() throws IOException {
    shell.run("mkdir -p store/lxc/web/rootfs");

    assertThat(shell.run(step("web/restrict@n1"))).isEmpty();

    assertThat(shell.mode("store/lxc/web")).isEqualTo("rwxr-x---");
    assertThat(shell.mode("store/lxc/web/rootfs")).isEqualTo("rwxr-xr-x");
    assertThat(Stack.ids(plan())).doesNotContain("web/restrict@n1");
  }

  @Test
  void theRepairDoesNotFollowALinkThatAppearsAfterThePlan() throws IOException {
    shell.run("mkdir -p store/lxc/web/rootfs");
    Step repair = step("web/restrict@n1");
    shell.run("mv store/lxc elsewhere; ln -s ../elsewhere store/lxc");

    assertThat(shell.run(repair)).endsWith("exit 1");

    assertThat(shell.mode("elsewhere/web")).isEqualTo("rwxr-xr-x");
  }

  @Test
  void nothingIsCreatedInADirectoryThatOthersCanWriteTo() {
    shell.run("mkdir -m 777 store/lxc");

    assertThat(shell.run(step("web/create@n1"))).endsWith("exit 1");

    assertThat(directory.resolve("store/lxc")).isEmptyDirectory();
  }

  @Test
  void aMountPointThatOthersCanWriteToIsAWarning() {
    shell.run("chmod 775 store");
    plan();

    assertThat(ENGINE.check(stack.context()))
        .filteredOn(finding -> finding.code().equals("LXC-09"))
        .map(Finding::place)
        .containsExactly("n1: /srv/store");
  }

  @Test
  void aCommandInAContainerInheritsNoOpenFileOfTheNode() throws IOException {
    FakePrograms node =
        new FakePrograms(directory).with("lxc-attach", "ls -d /dev/fd/3 /dev/fd/7 /dev/fd/9");

    assertThat(
            node.run(
                "exec 3< / 7< / 9< /\n"
                    + ENGINE.inside(stack.layer("web"), "true").orElseThrow()
                    + " 2> /dev/null"))
        .isEqualTo("exit 2");
  }
}

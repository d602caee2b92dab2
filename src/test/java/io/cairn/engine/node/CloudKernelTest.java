package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The probe and the steps under a real shell, with fake programs. */
class CloudKernelTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final String CLOUD = "6.1.0-50-cloud-amd64";
  private static final String STANDARD = "6.1.0-50-amd64";
  private static final String BOOT_ID = "proc/sys/kernel/random/boot_id";
  private static final String DEFAULT = "etc/default/grub.d/zz-cairn-kernel.cfg";

  private final Path root;
  private final FakePrograms node;

  CloudKernelTest(@TempDir Path root) throws IOException {
    this.root = root;
    node = new FakePrograms(root);
    for (String program : List.of("apt-get", "dpkg", "sync", "systemd-run", "progress")) {
      node.with(program, "");
    }
    node.with("uname", "echo " + CLOUD)
        .with("modinfo", "[ $1 = -k ] || { echo 'modinfo: ERROR: Module xfs not found.'; exit 1; }")
        .with("findmnt", "echo /; echo /boot/efi")
        .with("ss", "echo 'LISTEN 0 128 *:22 *:* users:((\"sshd\",pid=5,fd=3))'")
        .with(
            "systemctl",
            """
            printf '%s loaded active running x\\n' init.scope session-1.scope ssh.service getty@tty1.service
            echo apparmor.service loaded active exited x""")
        .with(
            "dpkg-query",
            """
            case $3 in
              *Depends*) echo 'linux-image-6.1.0-50-amd64 (= 6.1.176-1)' ;;
              *) echo grub-cloud-amd64 linux-image-amd64 linux-image-6.1.0-50-cloud-amd64 linux-image-cloud-amd64 ;;
            esac""")
        .with(
            "update-grub",
            """
            cd %1$s; [ ! -e %2$s ] || . ./%2$s
            cat > boot/grub/grub.cfg <<END
            set default="${GRUB_DEFAULT:-0}"
            submenu 'Advanced' --id 'gnulinux-advanced-1f' {
              menuentry 'Debian' --id 'gnulinux-6.1.0-50-cloud-amd64-advanced-1f' {
              menuentry 'Debian' --id 'gnulinux-6.1.0-50-amd64-advanced-1f' {
            END"""
                .formatted(root, DEFAULT));
    for (String file :
        List.of(
            BOOT_ID,
            "boot/grub/grub.cfg",
            "boot/vmlinuz-" + STANDARD,
            "boot/initrd.img-" + STANDARD,
            "lib/modules/" + CLOUD + "/modules.dep")) {
      node.write(file, "first\n");
    }
  }

  private String run(String script) {
    return node.run(
        script.replaceAll(
            "(?<![\\w/])(?=/(?:boot|etc/default|var/lib|lib/modules|sys|dev/pts)/)",
            root.toString()));
  }

  private String run(Step step) {
    return run(
        Stream.concat(
                step.guards().stream().map(Guard::test).map(test -> "(\n" + test.toShell() + "\n)"),
                step.commands().stream().map(Command::toShell))
            .collect(Collectors.joining("\n", "set -eu\n", "")));
  }

  private CloudKernel survey() {
    Stack stack =
        Stack.of("data: { type: xfs, over: /dev/disk/by-id/virtio-a, nodes: [n1], mount: /srv/a }");
    NodeNeeds needs = new NodeNeeds(List.of(new FileSystemEngine()));
    String probe =
        NodeProbes.of(stack.context().cluster(), NODE, needs, NodeProbes.Scope.FULL)
            .getFirst()
            .script();
    stack.node("n1").kernel(run("uname -r").strip()).reply(NodeProbes.MODULES, run(probe));
    return new CloudKernel(NODE, stack.context().facts(NODE).orElseThrow());
  }

  private List<Step> plan() {
    return survey().plan(List.of("xfs"));
  }

  @Test
  void continuesAfterEachStepAndRemovesTheCloudKernelLast() throws IOException {
    List<Step> steps = plan();
    assertThat(steps)
        .extracting(Step::effect)
        .containsExactly(Effect.SAFE, Effect.DISRUPTIVE, Effect.SAFE);
    for (Step step : steps.subList(0, 2)) {
      assertThat(run(step)).isEmpty();
      assertThat(plan()).isEqualTo(steps);
    }
    assertThat(root.resolve("boot/grub/grub.cfg"))
        .content()
        .startsWith("set default=\"gnulinux-advanced-1f>gnulinux-6.1.0-50-amd64-advanced-1f\"");
    assertThat(run(steps.getLast())).endsWith("exit 1");

    node.with("uname", "echo " + STANDARD).with("modinfo", "").write(BOOT_ID, "second\n");
    assertThat(plan()).containsExactly(steps.getLast());
    assertThat(run(steps.getLast())).isEmpty();
    assertThat(node.calls())
        .containsOnlyOnce(
            "dpkg --purge -- linux-image-6.1.0-50-cloud-amd64 linux-image-cloud-amd64");
    assertThat(plan()).isEmpty();
  }

  @Test
  void doesNotRebootAgainIfTheCloudKernelReturns() throws IOException {
    plan().subList(0, 2).forEach(step -> assertThat(run(step)).isEmpty());
    node.write(BOOT_ID, "second\n");
    assertThat(plan()).isEmpty();
    assertThat(survey().obstacles()).singleElement().asString().contains("came up again");
  }

  @Test
  void keepsACloudKernelThatHasTheModules() throws IOException {
    node.with("modinfo", "");
    assertThat(plan()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "systemctl, echo nginx.service loaded active running x, nginx.service is active",
    "systemctl, echo cairn-ip.service loaded active exited x, cairn-ip.service is active",
    "systemctl, echo session-2.scope loaded active abandoned x, session-2.scope is active",
    "systemctl, exit 1, systemctl failed",
    "ss, echo LISTEN 0 1 0.0.0.0:3260, a server listens on 0.0.0.0:3260",
    "findmnt, echo /srv, /srv is mounted"
  })
  void neitherPlansNorRunsTheRebootOfANodeInUse(String program, String body, String reason)
      throws IOException {
    Step reboot = plan().get(1);
    node.with(program, body);
    assertThat(plan()).isEmpty();
    assertThat(run(reboot)).contains(reason).endsWith("exit 1");
    assertThat(node.calls()).noneMatch(call -> call.startsWith("systemd-run"));
  }

  @ParameterizedTest
  @CsvSource({
    "proc/drbd, 0: cs:Connected ro:Secondary/Primary",
    "dev/pts/0, ''",
    "sys/block/dm-0/dm/uuid, CRYPT-LUKS2-1",
    "boot/grub/grub.cfg, ''"
  })
  void findsAnObstacleIn(String file, String text) throws IOException {
    node.write(file, text);
    assertThat(survey().obstacles()).hasSize(1);
  }

  @Test
  void doesNotMakeAnIncompleteKernelTheDefault() throws IOException {
    Step install = plan().getFirst();
    node.with("modinfo", "exit 1");
    assertThat(run(install)).contains("lacks xfs").endsWith("exit 1");
    Files.delete(root.resolve("boot/initrd.img-" + STANDARD));
    assertThat(run(install)).contains("is missing").endsWith("exit 1");
    assertThat(root.resolve(DEFAULT)).doesNotExist();
  }
}

package io.cairn.engine.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.Unprivileged;
import io.cairn.contract.step.Command;
import io.cairn.graph.Lxc;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is written into a container's root file system, which has no program that works. */
@Tag("slow")
class SettlingScriptTest {
  private static final Lxc WEB =
      (Lxc)
          Stack.of(
                  """
                  r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
                  store1: { type: btrfs, over: r0, mount: /srv/store1 }
                  web: { type: lxc, over: store1, image: debian/13, network: lan, address: 10.1.0.20/24 }
                  """)
              .layer("web");

  private final Path root;
  private final Unprivileged shell;
  private final RootfsCustomization settling;

  SettlingScriptTest(@TempDir Path directory) {
    root = directory.resolve("root");
    shell = new Unprivileged(directory);
    settling = new RootfsCustomization(WEB, "/srv/root", Optional.empty());
    prepare(
        """
        mkdir -p root/etc/ssh root/etc/systemd/system root/etc/network root/usr/sbin root/var/lib/dbus
        for file in etc/ssh/ssh_host_rsa_key etc/machine-id var/lib/dbus/machine-id usr/sbin/sshd; do echo origin > root/$file; done
        printf '10.1.0.9\\tdb\\n10.1.0.8\\told # cairn\\n' > root/etc/hosts
        mkdir node; cp -r root/etc root/var node; echo secret > node/etc/hosts
        """);
  }

  private void prepare(String script) {
    assertThat(shell.run(script)).isEmpty();
  }

  private void run(Command command) {
    assertThat(shell.run(command.toShell())).doesNotContain("exit");
  }

  @Test
  void aNewContainerGetsItsNameAndLeavesItsNetworkToLxc() {
    prepare("ln -s /run/systemd/resolve/stub-resolv.conf root/etc/resolv.conf");

    run(settling.atFirst());

    assertThat(root.resolve("etc/hostname")).hasContent("web");
    assertThat(root.resolve("etc/machine-id")).isEmptyFile();
    assertThat(root.resolve("etc/resolv.conf")).isRegularFile();
    assertThat(root.resolve("etc/network/interfaces")).content().contains("eth0 inet manual");
    assertThat(root.resolve("etc/systemd/network/00-cairn.network"))
        .content()
        .contains("Unmanaged");
    assertThat(root.resolve("etc/systemd/system/sys-kernel-debug.mount")).isSymbolicLink();
    assertThat(root.resolve("var/lib/machines")).isDirectory();
    assertThat(root.resolve("etc/ssh/ssh_host_rsa_key")).hasContent("origin");
    assertThat(root.resolve("etc/ssh/ssh_host_ed25519_key")).exists();
  }

  @Test
  void aChangedAddressReplacesOnlyCairnsLineInHosts() {
    run(settling.again());

    assertThat(root.resolve("etc/hosts")).hasContent("10.1.0.9\tdb\n10.1.0.20\tweb # cairn\n");
    assertThat(root.resolve("etc/machine-id")).hasContent("origin");
  }

  @Test
  void givesACloneHostKeysOfItsOwnForNothingElseMakesThem() {
    run(settling.asClone());

    assertThat(root.resolve("etc/ssh/ssh_host_rsa_key")).content().contains("PRIVATE KEY");
    assertThat(root.resolve("var/lib/dbus/machine-id")).doesNotExist();
  }

  @Test
  void leavesAContainerWithoutAnSshServerAlone() {
    prepare("rm root/usr/sbin/sshd");

    run(settling.asClone());

    assertThat(root.resolve("etc/ssh")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etc",
        "etc/hosts",
        "etc/hosts.cairn",
        "etc/hostname",
        "etc/machine-id",
        "etc/ssh",
        "var"
      })
  void followsNoSymbolicLinkOutOfTheContainer(String path) {
    prepare("rm -r -f root/%1$s; ln -s \"$PWD/node/%1$s\" root/%1$s".formatted(path));
    String listing = "find node -type f -exec sha256sum {} + | sort";
    String before = shell.run(listing);

    run(settling.asClone());

    assertThat(shell.run(listing)).isEqualTo(before);
    assertThat(shell.run("grep -r -l secret root || true")).isEmpty();
  }

  @Test
  void doesNotWaitAtANamedPipe() {
    prepare("rm root/etc/hosts; mkfifo root/etc/hosts root/etc/hostname");

    run(settling.again());

    assertThat(root.resolve("etc/hostname")).isRegularFile();
  }
}

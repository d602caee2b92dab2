package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.network.change.NetworkRollback;
import io.cairn.engine.network.change.NodeChange;
import io.cairn.engine.network.ifupdown.Ifupdown;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The way back of a network change, run against a folder and tools that write down their calls. */
@Timeout(60)
class NetworkRollbackTest {
  private static final String MAIN = "/etc/network/interfaces";
  private static final String OWN = "/etc/network/interfaces.d/cairn-lan";
  private static final NodeChange CHANGE =
      new NodeChange(
          List.of(),
          Ifupdown.EMPTY,
          List.of(ManagedFile.whole(OWN, "new\n"), ManagedFile.whole(MAIN, "new\n")),
          List.of("eth0"),
          List.of("eth0", "br0"),
          List.of("br0"));

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path root;

  /** A node whose eth0 stood under allow-hotplug, after the change was written. */
  @BeforeEach
  void changed() throws IOException {
    write(NetworkRollback.ARMED, "boot 1\n");
    // named by its path, which is below the folder here
    write(
        NetworkRollback.BEFORE + "/" + at(MAIN).toString().replace('/', '+'),
        "allow-hotplug eth0\n");
    write(MAIN, "new\n");
    write(OWN, "new\n");
    write("/sys/class/net/eth0/address", "");
    write("/sys/class/net/lo/address", "");
    for (String tool : List.of("systemctl", "ifup", "ifdown", "ip", "sync")) {
      tool(tool, "echo " + tool + " \"$*\" >> " + root.resolve("calls"));
    }
    tool("systemd-escape", "echo \"ifup@$2.service\"");
    tool("ifquery", "grep -q \"allow-hotplug $4\" " + at(MAIN) + " && echo \"$4\"");
  }

  private void tool(String name, String script) throws IOException {
    write("/bin/" + name, "#!/bin/sh\n" + script + "\n");
    assertThat(at("/bin/" + name).toFile().setExecutable(true)).isTrue();
  }

  private Path at(String path) {
    return root.resolve(path.substring(1));
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(at(path).getParent());
    Files.writeString(at(path), text);
  }

  private String calls() throws IOException {
    return Files.readString(root.resolve("calls"));
  }

  /** Its exit status. */
  private int run(String boot) throws IOException, InterruptedException {
    write("/proc/sys/kernel/random/boot_id", boot + "\n");
    String script =
        NetworkRollback.script(CHANGE)
            .text()
            .replace("PATH=", "PATH=" + at("/bin") + ":")
            .replaceAll("/(var/lib/cairn|etc/network|sys/class|proc)/", root + "/$1/");
    Process process =
        new ProcessBuilder("dash", "-c", script)
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("said").toFile())
            .start();
    return process.waitFor();
  }

  @Test
  void atBootAnInterfaceComesUpThatOnlyUdevBringsUp() throws IOException, InterruptedException {
    tool("systemctl", "[ \"$1\" != --quiet ] && echo systemctl \"$*\" >> " + at("/calls"));
    assertThat(run("boot 2")).isZero();
    assertThat(at(MAIN)).hasContent("allow-hotplug eth0");
    assertThat(at(OWN)).doesNotExist();
    assertThat(at(NetworkRollback.ARMED)).doesNotExist();
    assertThat(calls())
        .isEqualTo(
            """
            systemctl stop cairn-network-change.service
            sync\s
            systemctl --no-block start -- ifup@eth0.service
            """);
  }

  @Test
  void withoutConfirmationThePreviousNetworkComesUp() throws IOException, InterruptedException {
    assertThat(run("boot 1")).isZero();
    assertThat(at(MAIN)).hasContent("allow-hotplug eth0");
    assertThat(calls())
        .isEqualTo(
            """
            systemctl stop cairn-network-change.service
            ifdown --force br0
            ifdown --force eth0
            ip link set dev eth0 nomaster
            ip link set dev br0 nomaster
            ip address flush dev eth0 scope global
            ip address flush dev br0 scope global
            ip link delete dev br0 type bridge
            sync\s
            ifup --force eth0
            """);
  }

  @Test
  void aFileThatCannotBePutBackFailsAndIsTriedAgain() throws IOException, InterruptedException {
    Files.delete(at(OWN));
    Files.delete(at(OWN).getParent());
    write("/etc/network/interfaces.d", "no directory\n");
    assertThat(run("boot 2")).isEqualTo(1);
    assertThat(at(MAIN)).as("nothing is put back by halves").hasContent("new");
    assertThat(at(NetworkRollback.ARMED)).exists();
    assertThat(calls())
        .isEqualTo(
            """
            systemctl stop cairn-network-change.service
            systemctl --no-block restart -- cairn-network-undo.timer
            """);
    assertThat(new String(Files.readAllBytes(root.resolve("said")), StandardCharsets.UTF_8))
        .contains(OWN + " could not be restored: retrying in 90 seconds");
    Files.delete(at("/etc/network/interfaces.d"));
    Files.createDirectory(at("/etc/network/interfaces.d"));
    assertThat(run("boot 2")).isZero();
    assertThat(calls()).as("the changed network runs by now").contains("ifdown --force br0");
  }

  @Test
  void writesTheUnitAndTheScriptOfTheWayBack() {
    Golden.check("network/undo.service", NetworkRollback.service().text());
    Golden.check("network/undo.sh", NetworkRollback.script(CHANGE).text());
  }
}

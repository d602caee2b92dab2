package io.cairn.handover;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.Guard;
import io.cairn.graph.name.LayerName;
import io.cairn.proposal.foreign.ForeignProbes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guards and probes of a hand-over never take a tool's failure for a harmless answer. */
class FailingToolsTest {
  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path folder;

  @Test
  void theVolumeListIsUnsetOnlyIfLvmSaysSo() throws Exception {
    Guard guard = Preparation.NO_VOLUME_LIST;
    assertThat(holds(guard, "lvmconfig", "printf '\\tauto_activation_volume_list=[]\\n'")).isTrue();
    assertThat(holds(guard, "lvmconfig", "printf '\\tvolume_list=[]\\n'")).isFalse();
    assertThat(holds(guard, "lvmconfig", "exit 5")).isFalse();
  }

  @Test
  void aGroupHasNoSystemIdOnlyIfLvmSaysSo() throws Exception {
    Guard guard = Preparation.hasNoSystemId(new LayerName("vg0"));
    assertThat(holds(guard, "vgs", "echo '   '")).isTrue();
    assertThat(holds(guard, "vgs", "exit 0")).as("on a secondary").isTrue();
    assertThat(holds(guard, "vgs", "echo '  alice'")).isFalse();
    assertThat(holds(guard, "vgs", "exit 5")).isFalse();
  }

  @Test
  void aContainerIsStoppedOnlyIfLxcSaysSo() throws Exception {
    Files.createDirectories(folder.resolve("lxc/wiki"));
    Files.writeString(folder.resolve("lxc/wiki/config"), "lxc.rootfs.path = dir:/srv/wiki\n");
    tool("systemctl", "exit 3");
    assertThat(guests("echo STOPPED")).isEqualTo("container wiki manual STOPPED /srv/wiki\nexit 0");
    assertThat(guests("echo FROZEN")).isEqualTo("container wiki manual RUNNING /srv/wiki\nexit 0");
    for (String failure : new String[] {"exit 1", "exit 124", "exit 0"}) {
      assertThat(guests(failure)).isEqualTo("lxc-info did not report the state of wiki\nexit 1");
    }
  }

  private String guests(String lxcInfo) throws Exception {
    tool("lxc-info", lxcInfo);
    return run(
        ForeignProbes.configuration().stream()
            .filter(probe -> probe.name().equals("adopt:guests"))
            .findFirst()
            .orElseThrow()
            .script()
            .replace("/var/lib/lxc", folder + "/lxc")
            .replace("/etc/libvirt", folder + "/libvirt"));
  }

  private boolean holds(Guard guard, String tool, String script) throws Exception {
    tool(tool, script);
    return run("set -eu\n" + guard.test().toShell()).endsWith("exit 0");
  }

  private void tool(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String run(String script) throws Exception {
    ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", script);
    shell.environment().merge("PATH", folder + ":", (path, first) -> first + path);
    Process process = shell.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output + "exit " + process.waitFor();
  }
}

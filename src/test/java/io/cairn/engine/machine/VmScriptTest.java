package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.graph.VirtualMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of a VM's unit, with stubs for virsh and xl and a clock that jumps 50 s a sleep. */
class VmScriptTest {
  private final FakePrograms node;
  private final Path directory;

  VmScriptTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    node = new FakePrograms(directory);
    node.write("proc/uptime", "0.00 0.00\n");
    node.with("sleep", "read -r up _ < proc/uptime; echo $((${up%.*} + 50)).00 > proc/uptime");
    node.with("readlink", "exit 1");
  }

  @Test
  void aHungKvmGuestIsPoweredOffAfterItsUnitWasKilled() throws IOException {
    virsh("running (booted)", ":");
    afterStop(LibvirtScript.file(), "signal");
    assertThat(actions()).startsWith("shutdown").endsWith("destroy");
  }

  @Test
  void aKvmGuestIsPoweredOffWhenItsShutdownWasKilledToo() throws IOException {
    virsh("running (booted)", ":");
    run(LibvirtScript.file(), "end", "signal");
    assertThat(actions()).containsExactly("destroy");
  }

  @Test
  void aSlowKvmGuestShutsDownCleanlyAfterItsUnitWasKilled() throws IOException {
    virsh("running (booted)", "echo 'shut off (shutdown)' > state");
    afterStop(LibvirtScript.file(), "signal");
    assertThat(actions()).containsExactly("shutdown");
  }

  @Test
  void aKvmGuestKeepsRunningWhenItsUnitFailsOtherwise() throws IOException {
    virsh("running (booted)", ":");
    assertThat(afterStop(LibvirtScript.file(), "exit-code")).isEmpty();
    assertThat(directory.resolve("calls")).doesNotExist();
  }

  @Test
  void aSlowXenGuestShutsDownCleanlyAfterItsUnitWasKilled() throws IOException {
    xl("-b----", "echo ---s-- > state");
    assertThat(afterStop(XenScript.file(), "signal")).isEmpty();
    assertThat(actions()).containsExactly("shutdown", "destroy");
  }

  @Test
  void aHungXenGuestIsPoweredOffAfterItsUnitWasKilled() throws IOException {
    xl("r-----", ":");
    afterStop(XenScript.file(), "signal");
    assertThat(actions()).containsOnlyOnce("destroy").endsWith("destroy");
  }

  @Test
  void eachStartResetsTheUefiVariables() throws IOException {
    virsh("shut off (shutdown)", ":");
    run(LibvirtScript.file(), "start", "");
    assertThat(node.calls())
        .anyMatch(call -> call.endsWith(" start --force-boot --reset-nvram -- web"));
  }

  @Test
  void aGuestIsNotStartedWithAHalfRestoredDisk() throws IOException {
    virsh("shut off (shutdown)", ":");
    node.write("web.started", "<source dev='system'/>\n<source dev='data'/>\n");
    String mark =
        Files.readAllLines(Path.of("src/main/resources/io/cairn/engine/backup/restore.sh")).stream()
            .filter(line -> line.startsWith("restore_mark()"))
            .findFirst()
            .orElseThrow();
    node.with("dd", mark + "\n[ $1 != if=data ] || restore_mark");
    String script = LibvirtScript.file().text().replace("/run/cairn/machines/", "");

    assertThat(node.run("cd %s\nset -- start web\n%s".formatted(directory, script)))
        .contains("the restore of data was interrupted")
        .endsWith("exit 1");
    assertThat(node.calls()).noneMatch(call -> call.contains(" start "));
  }

  @Test
  void aGuestThatIsOffIsNotQuiesced() throws IOException {
    virsh("shut off (shutdown)", ":");
    assertThat(run(LibvirtScript.file(), "hold", "")).isEmpty();
    xl("", ":");
    assertThat(run(XenScript.file(), "hold", "")).isEmpty();
    assertThat(actions()).isEmpty();
  }

  @Test
  void aRunningGuestGetsTheNewUnitWithoutARestart() {
    VmEngine engine = new VmEngine();
    Stack stack =
        Stack.of(
                """
                r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2], prefer: n1 }
                web: { type: kvm, over: r0, image: debian/13, network: lan }
                """)
            .withDrbd(Map.of("r0", "n1"))
            .with(engine);
    ManagedFile unit = VmUnit.file((VirtualMachine) stack.layer("web"), stack.context().cluster());
    String lines =
        """
        ExecStopPost=-/bin/sh /usr/local/lib/cairn/machine.sh shut-down web
        ExecStopPost=/bin/sh /usr/local/lib/cairn/machine.sh end web
        """;
    assertThat(unit.text()).contains(lines);
    stack
        .node("n1")
        .reply("machine:run:web", "processor yes\nstate running\n")
        .file(unit.path(), unit.text().replace(lines, ""));
    assertThat(engine.plan(stack.context()))
        .extracting(Step::id)
        .containsExactly("web/register@n1");
  }

  @Test
  void anAttemptToStopNeverPowersOff() throws IOException {
    virsh("running (booted)", ":");
    assertThat(run(LibvirtScript.file(), "try-stop", "")).isEqualTo("exit 1");
    xl("r-----", ":");
    assertThat(run(XenScript.file(), "try-stop", "")).isEqualTo("exit 1");
    assertThat(actions()).containsOnly("shutdown");
  }

  @Test
  void aThawIsRepeatedUntilItIsConfirmed() throws IOException {
    node.with("systemd-run", "");
    node.with(
        "virsh",
        "case $4 in domstate) echo running ;; domfsfreeze) : > busy ;; domtime | domfsthaw) [ ! -e busy ] ;; esac");
    assertThat(run(LibvirtScript.file(), "hold", "")).isEmpty();

    assertThat(run(LibvirtScript.file(), "let-go", ""))
        .contains("may still be frozen")
        .endsWith("exit 1");
    assertThat(directory.resolve("web.freeze.stuck")).exists();
    assertThat(node.calls().getLast()).startsWith("systemd-run").endsWith("thaw web");

    node.with("sleep", "rm busy");
    assertThat(run(LibvirtScript.file(), "thaw", "")).isEmpty();
    assertThat(directory.resolve("web.freeze.stuck")).doesNotExist();
  }

  @Test
  void aGuestWithoutAnAgentIsOnlyPaused() throws IOException {
    node.with("virsh", "case $4 in domstate) echo running ;; dom*) exit 1 ;; esac");
    assertThat(run(LibvirtScript.file(), "hold", "")).contains("crash-consistent");
    assertThat(run(LibvirtScript.file(), "let-go", "")).isEmpty();
    assertThat(actions()).containsExactly("suspend");
  }

  private void virsh(String state, String onShutdown) throws IOException {
    node.write("state", state + "\n");
    node.with(
        "virsh", "case $4 in domstate) cat state ;; shutdown) %s ;; esac".formatted(onShutdown));
  }

  private void xl(String flags, String onShutdown) throws IOException {
    node.write("state", flags + "\n");
    node.with(
        "xl",
        "case $1 in list) echo; echo web 1 1 1 $(cat state) ;; shutdown) %s ;; destroy) : > state ;; esac"
            .formatted(onShutdown));
  }

  /** Both ExecStopPost= lines. */
  private String afterStop(ManagedFile script, String serviceResult) {
    return run(script, "shut-down", serviceResult) + run(script, "end", serviceResult);
  }

  private String run(ManagedFile script, String verb, String serviceResult) {
    return node.run(
        "cd %s\nSERVICE_RESULT=%s\nset -- %s web\n%s"
            .formatted(
                directory, serviceResult, verb, script.text().replace("/run/cairn/machines/", "")));
  }

  /** The subcommands of virsh and xl that change the guest. */
  private List<String> actions() throws IOException {
    return node.calls().stream()
        .flatMap(call -> List.of(call.split(" ")).stream())
        .filter(List.of("shutdown", "destroy", "suspend", "pause", "domfsfreeze")::contains)
        .toList();
  }
}

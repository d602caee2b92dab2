package io.cairn.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell at the other end of a line, on this machine. */
class SshHostTest {
  // like ssh(1), the process that Cairn ends is the only one that holds its output
  private static final String RELAY =
      "exec 3<&0; exec bash -c 'exec cat < <(exec sh <&3 2> /dev/null)'";

  private record Shell(Process process) implements ShellChannel {
    @Override
    public OutputStream toShell() {
      return process.getOutputStream();
    }

    @Override
    public InputStream fromShell() {
      return process.getInputStream();
    }

    @Override
    public String lastWords() {
      return "";
    }

    @Override
    public void close() {
      try {
        process.getInputStream().close();
        process.getOutputStream().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Test
  void anAttachedScriptCarriesAllBytes() throws IOException {
    byte[] bytes = new byte[4096];
    new Random(1).nextBytes(bytes);
    try (ShellChannel channel = overSh().attach("echo noise; attached; exec cat")) {
      channel.toShell().write(bytes);
      channel.toShell().flush();
      assertThat(channel.fromShell().readNBytes(bytes.length)).isEqualTo(bytes);
    }
  }

  @Test
  void aScriptThatEndsBeforeItAttachesIsReported() {
    assertThatIOException()
        .isThrownBy(() -> overSh().attach("echo 'no screen' >&2"))
        .withMessage("no screen");
  }

  private static SshHost overSh() {
    return new SshHost(
        new NodeName("n1"), () -> new SshChannel(List.of("sh")), new NodeLock.Reading());
  }

  /** A secret may be among it. */
  @Test
  void leavesNothingBehindWhereTheLineBreaksAmidAScript(@TempDir Path folder)
      throws IOException, InterruptedException {
    Shell shell =
        new Shell(new ProcessBuilder("sh").redirectError(ProcessBuilder.Redirect.DISCARD).start());
    SshHost host = new SshHost(new NodeName("n1"), () -> shell, new NodeLock.Reading());
    Path broken = folder.resolve("broken");
    Path script = folder.resolve("script");
    ScriptOutcome outcome =
        host.run(
            "echo \"$0\" > %s; progress here; until [ -e %s ]; do sleep 0.02; done; echo secret"
                .formatted(script, broken),
            "",
            _ -> {
              shell.close();
              create(broken);
            });
    assertThat(outcome).isInstanceOf(ScriptOutcome.Lost.class);
    shell.process().waitFor();
    assertThat(Path.of(Files.readString(script).strip()).getParent()).doesNotExist();
  }

  @Test
  void givesUpOnAQueryWhenTheNodeFallsSilent(@TempDir Path folder) {
    SshHost host =
        new SshHost(
            new NodeName("n1"),
            () -> new SshChannel(List.of("sh", "-c", RELAY)),
            new NodeLock.Reading());
    Path over = folder.resolve("over");
    try (host) {
      // the directory goes with the test, and the script ends then
      ScriptOutcome outcome =
          host.query(
              ": > %1$s; while [ -e %1$s ]; do sleep 0.1; done".formatted(over),
              Duration.ofSeconds(1),
              _ -> {});

      assertThat(outcome).isEqualTo(new ScriptOutcome.Lost("no reply over SSH for 1 s"));
      assertThat(host.run("echo again", "", _ -> {}))
          .isEqualTo(new ScriptOutcome.Ended(new Reply(0, "again\n", "")));
    }
  }

  @Test
  void reportsKeepalivesOnlyForAQuery() {
    String script = "progress ''; progress half";
    List<String> ofQuery = new ArrayList<>();
    List<String> ofRun = new ArrayList<>();
    try (SshHost host =
        new SshHost(
            new NodeName("n1"), () -> new SshChannel(List.of("dash")), new NodeLock.Reading())) {
      host.query(script, Duration.ofMinutes(1), ofQuery::add);
      host.run(script, "", ofRun::add);
    }
    assertThat(ofQuery).containsSubsequence("", "half");
    assertThat(ofRun).containsExactly("half");
  }

  @Test
  void passesAnyTextUnchangedAsScriptAndAsInput() {
    String text = "first\nCé\nCAIRN_ü 'a' \\n %s $(id) @id@\n\n é\n";
    try (SshHost host =
        new SshHost(
            new NodeName("n1"), () -> new SshChannel(List.of("dash")), new NodeLock.Reading())) {
      assertThat(host.run("printf %s " + io.cairn.shell.Shell.quote(text) + "; cat", text, _ -> {}))
          .isEqualTo(new ScriptOutcome.Ended(new Reply(0, text + text, "")));
    }
  }

  private static void create(Path file) {
    try {
      Files.createFile(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aRenewedConnectionBypassesTheUsersControlMaster() {
    SshOptions options =
        new SshOptions(
            SshTarget.parse("root@n1.invalid").orElseThrow(), List.of("-o", "ControlPath=mine"));
    try (SshHost host =
        new SshHost(
            new NodeName("n1"), () -> new SshChannel(List.of("dash")), new NodeLock.Reading())) {
      assertThat(host.argv(options)).doesNotContain("ControlPath=none");
      host.renew();
      // the first value counts (ssh_config(5))
      assertThat(host.argv(options)).containsSubsequence("ControlPath=none", "ControlPath=mine");
    }
  }

  @Test
  void aTimeLimitedHostGivesUpOnAStepThatHangs(@TempDir Path directory) {
    SshHost unlimited =
        new SshHost(
            new NodeName("n1"),
            () -> new SshChannel(List.of("sh", "-c", RELAY)),
            new NodeLock.Reading());
    try (Host host = new TimeLimitedHost(unlimited, Duration.ofSeconds(1))) {
      assertThat(host.run("while [ -e %s ]; do sleep 0.1; done".formatted(directory), "", _ -> {}))
          .isEqualTo(new ScriptOutcome.Lost("no reply over SSH for 1 s"));
    }
  }
}

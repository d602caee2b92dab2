package io.cairn.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The claim's own scripts in a real shell, with a lock of their own. */
class NodeLockTest {
  private final Path lock;

  NodeLockTest(@TempDir Path folder) {
    lock = folder.resolve("lock");
  }

  private String question(Map<String, String> environment) throws IOException {
    String script = NodeLock.question().replace(NodeLock.LOCK, lock.toString());
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
    shell.environment().putAll(environment);
    return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** Takes the lock as a changing connection does, until its standard input ends. */
  private Process holder() throws IOException {
    Files.writeString(Path.of(lock + ".holder"), "cairn apply by root on desk, since noon\n");
    Process holder =
        new ProcessBuilder(
                "sh", "-c", "exec 9>>" + lock + "; flock 9; echo held; read -r line || true")
            .redirectErrorStream(true)
            .start();
    assertThat(holder.inputReader().readLine()).isEqualTo("held");
    return holder;
  }

  @Test
  void nobodyIsAtWorkWhereNobodyEverWas() throws IOException {
    assertThat(question(Map.of())).isEmpty();
    assertThat(lock).doesNotExist();
  }

  @Test
  void tellsWhoIsAtWorkWhileTheLockIsHeld() throws IOException, InterruptedException {
    Process holder = holder();
    assertThat(question(Map.of())).isEqualTo("cairn apply by root on desk, since noon\n");
    holder.outputWriter().close();
    holder.waitFor();
    assertThat(question(Map.of())).isEmpty();
  }

  @Test
  void doesNotTellTheHolderOfItself() throws IOException, InterruptedException {
    Process holder = holder();
    assertThat(question(Map.of("CAIRN_CLAIMED", "yes"))).isEmpty();
    assertThat(new NodeLock.Changing("somebody").script()).contains("export CAIRN_CLAIMED=yes");
    holder.outputWriter().close();
    holder.waitFor();
  }

  /** Runs a script on a node with an empty /run, where {@code claim} is a changing connection. */
  private String onNode(String script) throws IOException {
    Path claim = Files.writeString(lock, new NodeLock.Changing("cairn failover").script());
    Path test =
        Files.writeString(
            lock.resolveSibling("test"),
            """
            mount -t tmpfs -o mode=755 none /run; mkdir -m 1777 /run/lock
            claim() { sh -c ". %s > /dev/null; $1"; }
            user() { setpriv --reuid=65534 --regid=65534 --clear-groups "$@"; }
            held() { while flock --nonblock "$1" true; do sleep 0.05; done; }
            %s"""
                .formatted(claim, script));
    return new FakePrograms(lock)
        .run("unshare --mount --pid --mount-proc --fork --kill-child sh " + test);
  }

  @Test
  void aUserCannotOpenTheLock() throws IOException {
    assertThat(
            onNode(
                "claim true; for file in %s %s; do user flock $file echo held 2> /dev/null || echo refused; done"
                    .formatted(NodeLock.LOCK, NodeLock.LEGACY_LOCK)))
        .isEqualTo("refused\nrefused\n");
  }

  @Test
  void aUserWhoHoldsTheLegacyLockStopsNothing() throws IOException {
    assertThat(
            onNode(
                "touch %1$s; setpriv --reuid=65534 flock %1$s sleep 60 & held %1$s; claim 'echo claimed'"
                    .formatted(NodeLock.LEGACY_LOCK)))
        .isEqualTo("claimed\n");
  }

  @Test
  void anEarlierVersionAndThisOneExcludeEachOther() throws IOException {
    assertThat(
            onNode("claim 'flock --nonblock %s true || echo busy'".formatted(NodeLock.LEGACY_LOCK)))
        .isEqualTo("busy\n");
    assertThat(
            onNode(
                "echo ann > %1$s.holder; flock %1$s sleep 60 & held %1$s; claim 'echo claimed'"
                    .formatted(NodeLock.LEGACY_LOCK)))
        .isEqualTo(LoginErrors.BUSY + ": ann\nexit 1");
  }
}

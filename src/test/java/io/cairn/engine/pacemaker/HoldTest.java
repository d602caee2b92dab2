package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.host.NodeLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script itself, with real locks and an imitated Pacemaker. */
@Timeout(60)
class HoldTest {
  private static final String MOVE = claim("cairn move by ann") + "sh script hold cairn-r0\n";

  private final Path folder;

  HoldTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    Files.writeString(
        folder.resolve("script"),
        Scripts.text("pacemaker.sh")
            .replace(NodeLock.LOCK, "lock")
            .replace(". " + Scripts.SETTINGS, "settled=4")
            .replace("/proc/uptime", "uptime")
            .replace(Scripts.NODE_AGENT, "true"));
    Files.writeString(folder.resolve("uptime"), "100.00 1.00\n");
    program("systemctl", "");
    program("systemd-run", "");
    // each claim is of another second
    program("date", "exec /bin/date --date=@$$ \"$@\"");
    program("crm_resource", "");
    program("crm_mon", "");
    program("crm_attribute", "exit 105");
    program(
        "cibadmin",
        """
        case $1 in
          --modify) echo "$*" | tee held >> changes ;;
          --delete) rm held ;;
          --query) [ ! -e held ] || echo '<meta_attributes id="hold-cairn-r0" score="INFINITY">' ;;
        esac""");
  }

  @Test
  void endsWithTheCommand() throws Exception {
    assertThat(isHeldAfter(MOVE + "exec 9>&-; sh script follow")).isFalse();
  }

  @Test
  void endsWhileTheNextCommandRuns() throws Exception {
    assertThat(isHeldAfter(MOVE + claim("cairn backup run by ann") + "sh script follow 9>&-"))
        .isFalse();
  }

  @Test
  void staysWhenTheCommandLogsInAnew() throws Exception {
    assertThat(isHeldAfter(MOVE + claim("cairn move by ann") + "let_go")).isTrue();
  }

  @Test
  void staysWhenTheNextCommandHoldsAsWell() throws Exception {
    assertThat(isHeldAfter(MOVE + claim("cairn grow by ann") + "sh script hold cairn-r0; let_go"))
        .isTrue();
  }

  @Test
  void isRenewedDuringSlowProbes() throws Exception {
    program("crm_resource", "echo 200.00 1.00 > uptime");

    assertThat(isHeldAfter(MOVE + "rm changes; exec 9>&-; sh script follow")).isFalse();
    assertThat(folder.resolve("changes")).content().containsOnlyOnce("hold-end-cairn-r0");
  }

  @Test
  void severalHoldsCauseOneRefresh() throws Exception {
    program("crm_resource", "[ $1 != --refresh ] || { echo $3 >> refreshes; sleep 1; }");

    assertThat(
            isHeldAfter(MOVE + "for _ in 1 2 3; do sh script follow 9>&- & done; exec 9>&-; wait"))
        .isFalse();
    assertThat(folder.resolve("refreshes")).hasContent("cairn-r0");
  }

  @Test
  void isRenewedWhileAnEarlierHoldIsStillProbing() throws Exception {
    String script =
        """
        exec 8> lock.follow; flock 8
        sh script follow 8>&- 9>&- &
        now=100
        until grep -q '<date_expression id=.hold-end-cairn-r0. end=' changes; do
          now=$((now + 30)); echo "$now.00 1.00" > later; mv later uptime; sleep 0.1
        done
        exec 8>&- 9>&-; wait $!
        """;

    assertThat(isHeldAfter(MOVE + script)).isFalse();
  }

  /** With the line by which a real one says who it is; the rest of that needs root. */
  private static String claim(String holder) {
    String says = new NodeLock.Changing(holder).script().lines().toList().getLast();
    return "exec 9>> lock; flock 9; " + says.replace(NodeLock.LOCK, "lock") + "\n";
  }

  private boolean isHeldAfter(String script) throws Exception {
    String tools = "let_go() { ! sh script let-go \"$(cat lock.holder)\" 9>&-; }\n";
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-ec", tools + script).directory(folder.toFile());
    shell.environment().put("PATH", folder + ":/usr/bin:/bin");
    assertThat(shell.start().waitFor()).isZero();
    return Files.exists(folder.resolve("held"));
  }

  private void program(String name, String text) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n"),
        PosixFilePermissions.fromString("rwx------"));
  }
}

package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.AptCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the shell does while another program holds a lock of apt or dpkg. */
@Timeout(60)
class PackageLocksTest {
  // as apt 2.6.1 and dpkg 1.21.22 say it
  private static final String LISTS =
      """
      E: Could not get lock /var/lib/apt/lists/lock. It is held by process 511 (apt-get)
      E: Unable to lock directory /var/lib/apt/lists/
      """;
  private static final String DPKG =
      "dpkg: error: dpkg frontend lock was locked by another process with pid 511\n";

  /** What is said and how it ends when the tool answers so, again and again, or {@code n} times. */
  private static String run(String answer, int times) throws IOException {
    String script =
        AptCommands.PATIENTLY
            + """

            sleep() { slept=$((slept + $1)); }
            progress() { echo "# $1"; }
            slept=0
            # a file, for what runs in a substitution cannot count
            tool() {
              echo x >> "$count"
              [ "$(wc -l < "$count")" -gt "$times" ] || { printf '%s' "$answer" >&2; return 100; }
              echo installed
            }
            count=$(mktemp)
            patiently tool || echo "status $?"
            rm "$count"
            echo "slept $slept"
            """;
    ProcessBuilder shell =
        new ProcessBuilder("dash", "-eu", "-c", script).redirectErrorStream(true);
    shell.environment().put("answer", answer);
    shell.environment().put("times", Integer.toString(times));
    return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void waitsUntilTheListsAreFree() throws IOException {
    String waiting = "# waiting for another process to release the apt or dpkg lock\n";
    assertThat(run(LISTS, 2)).isEqualTo(waiting + "installed\nslept 6\n");
    assertThat(run(DPKG, 2)).isEqualTo(waiting + "installed\nslept 6\n");
  }

  @Test
  void givesUpAfterFiveMinutesWithWhatWasSaid() throws IOException {
    assertThat(run(LISTS, 1000)).endsWith(LISTS + "status 100\nslept 300\n");
  }

  @Test
  void anotherFaultIsToldAtOnce() throws IOException {
    assertThat(run("E: Unable to locate package lxc\n", 1000))
        .isEqualTo("E: Unable to locate package lxc\nstatus 100\nslept 0\n");
  }
}

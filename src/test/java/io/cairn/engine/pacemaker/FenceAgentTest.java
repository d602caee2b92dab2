package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script itself, between an imitated Pacemaker and an imitated board. */
class FenceAgentTest {
  private static final String OF_TWO = "first=a\nimportant=r0 r1\n";
  private static final String WORKS = "[ $1 = --action=off ] || echo 'Status: ON'";

  private final Path folder;

  FenceAgentTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private record Ended(int exit, List<String> calls) {}

  @ParameterizedTest
  @CsvSource({
    "a, a, a, b",
    "a, b, a, b",
    "b, a, b, a",
    "b, b, b, a",
    "'', b, b, a",
    "'', '', a, b",
    "a b, b, b, a"
  })
  void exactlyOneOfTwoGivesWay(String r0, String r1, String goesOn, String givesWay)
      throws Exception {
    program("crm_resource", "case $4 in r0) echo %s ;; r1) echo %s ;; esac".formatted(r0, r1));
    assertThat(cut(givesWay, OF_TWO, WORKS)).isEqualTo(new Ended(0, List.of("off")));
    assertThat(cut(goesOn, OF_TWO, WORKS).calls()).containsExactly("status", "sleep 15", "off");
  }

  @Test
  void whoDoesNotKnowWhatWasWhereGivesWay() throws Exception {
    program("crm_resource", "exit 102");
    assertThat(cut("b", OF_TWO, WORKS).calls()).contains("sleep 15").endsWith("off");
  }

  @Test
  void aMajorityShootsAtOnce() throws Exception {
    assertThat(cut("a", "", WORKS)).isEqualTo(new Ended(0, List.of("off")));
  }

  @Test
  void aNodeWithoutPowerIsNotShot() throws Exception {
    program("crm_resource", "echo a");
    Ended ended = cut("a", OF_TWO, "echo 'Status: OFF'; exit 2");
    assertThat(ended.exit()).isZero();
    assertThat(ended.calls()).containsExactly("status");
  }

  /** Agents end with 2 for a wrong option as well as for a node without power. */
  @ParameterizedTest
  @CsvSource({"1", "2"})
  void aBoardThatSaysNothingProvesNothing(int exit) throws Exception {
    program("crm_resource", "echo a");
    assertThat(cut("a", OF_TWO, "exit " + exit).exit()).isEqualTo(exit);
  }

  @ParameterizedTest
  @CsvSource({"echo Status: ON, 0", "echo Status: OFF; exit 2, 0", "exit 1, 1", "exit 2, 1"})
  void theMonitorOfAHypervisorNeedsTheStateOfTheVm(String reply, int exit) throws Exception {
    assertThat(run("action=monitor\ncommand=board --plug=a\n", reply))
        .isEqualTo(new Ended(exit, List.of("status")));
  }

  /** The fifth field of proc_pid_stat(5) is the process group. */
  @Test
  void theCallHasPriorityAndEndsWithItsProcessGroup() throws Exception {
    program("renice", "echo \"renice $2\" >> calls");
    String group = Files.readString(Path.of("/proc/self/stat")).split(" ")[4];

    assertThat(cut("a", "", "cut -d ' ' -f 5 /proc/$$/stat >> calls").calls())
        .containsExactly("renice -15", "off", group);
  }

  private Ended cut(String node, String more, String board) throws Exception {
    return run("action=off\ncommand=board\nof=" + node + "\n" + more, board);
  }

  private Ended run(String parameters, String board) throws Exception {
    Path calls = Files.writeString(folder.resolve("calls"), "");
    program("board", "for last; do :; done; echo \"${last#--action=}\" >> calls\n" + board);
    program("sleep", "echo \"sleep $1\" >> calls");
    Path input = Files.writeString(folder.resolve("input"), parameters);
    ProcessBuilder agent =
        new ProcessBuilder("sh", "-c", FenceAgent.TEXT)
            .directory(folder.toFile())
            .redirectInput(input.toFile());
    agent.environment().put("PATH", folder + ":/usr/bin:/bin");
    return new Ended(agent.start().waitFor(), Files.readAllLines(calls));
  }

  private void program(String name, String text) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n"),
        PosixFilePermissions.fromString("rwx------"));
  }
}

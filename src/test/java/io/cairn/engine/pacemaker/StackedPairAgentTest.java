package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script itself on the node {@code a}, between an imitated Pacemaker, DRBD and systemd. */
class StackedPairAgentTest {
  private static final String PROMOTES = "start -- cairn-primary-r0.service";
  private static final String IN_USE = "cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate";
  private static final String FREE = "cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate";
  private static final String ALONE = "cs:WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown";

  private final Path folder;

  StackedPairAgentTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @BeforeEach
  void imitate() throws IOException {
    Files.createDirectory(folder.resolve("knowing"));
    Files.writeString(folder.resolve("lower.res"), "  on a {\n  on b {\n");
    program(
        "pair",
        StackedPairAgent.TEXT
            .replaceFirst(" PATH=\\S+", "")
            .replaceAll("/proc/|/etc/drbd.d/|/var/lib/cairn/|/run/cairn/", "./"));
    program("logger", "");
    program("uname", "echo a");
    program("crm_node", "echo a b");
    program("drbdadm", "echo /dev/drbd1");
    program("systemctl", "echo \"$*\" >> calls");
    program(
        "attrd_updater",
        """
        case $* in
          --query*) for node in $(ls knowing); do echo "name=\\"$4\\" host=\\"$node\\" value=\\"yes\\""; done ;;
          *--update*) : > "knowing/$2" ;;
          *--delete) rm -f "knowing/$2" ;;
        esac""");
  }

  @Test
  void whatWasTheirsIsTakenOverWithoutTheThird() throws Exception {
    look(IN_USE);
    assertThat(folder.resolve("knowing/b")).exists();
    assertThat(run("start", 0, ALONE)).contains(PROMOTES);
  }

  @Test
  void aNodeThatIsAwayLearnsNothing() throws Exception {
    program("crm_node", "echo a");
    look(IN_USE);
    assertThat(folder.resolve("knowing/b")).doesNotExist();
  }

  @Test
  void afterCairnHasChangedSomethingTheThirdIsAsked() throws Exception {
    look(IN_USE);
    run("forget", 0, IN_USE);
    run("monitor", 0, IN_USE);
    assertThat(run("start", 0, ALONE)).doesNotContain(PROMOTES);
  }

  /** Or Cairn would go on, and give the third what the pair still takes for its own. */
  @ParameterizedTest
  @ValueSource(strings = {"attrd_updater", "crm_node"})
  void forgettingFailsWherePacemakerDoesNotAnswer(String tool) throws Exception {
    look(IN_USE);
    program(tool, "exit 102");
    assertThat(exit("forget", 0)).isNotZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ALONE,
        "cs:StandAlone ro:Secondary/Unknown ds:UpToDate/DUnknown",
        "cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate",
        "cs:Connected ro:Secondary/Secondary ds:UpToDate/Diskless",
        "cs:SyncTarget ro:Secondary/Secondary ds:Inconsistent/UpToDate"
      })
  void whatTheThirdMayHaveIsLeftToIt(String state) throws Exception {
    look(IN_USE);
    assertThat(look(state)).isEmpty();
    assertThat(look(state)).isEmpty();
    assertThat(run("start", 0, ALONE)).isEmpty();
  }

  @Test
  void whatIsFreeTwiceInARowIsTaken() throws Exception {
    assertThat(look(FREE)).isEmpty();
    look(ALONE);
    assertThat(look(FREE)).isEmpty();
    assertThat(run("monitor", 0, FREE)).isEmpty();
    assertThat(look(FREE)).containsExactly(PROMOTES, "start --no-block -- cairn-r0.target");
  }

  private List<String> look(String state) throws Exception {
    return run("monitor", 15_000, state);
  }

  /** What systemd was told. */
  private List<String> run(String action, int interval, String state) throws Exception {
    Path calls = Files.writeString(folder.resolve("calls"), "");
    Files.writeString(folder.resolve("drbd"), " 1: " + state + " A r-----\n");
    assertThat(exit(action, interval)).isZero();
    return Files.readAllLines(calls);
  }

  private int exit(String action, int interval) throws Exception {
    ProcessBuilder agent = new ProcessBuilder("sh", "./pair", action).directory(folder.toFile());
    agent.environment().put("PATH", folder + ":/usr/bin:/bin");
    agent.environment().put("OCF_RESKEY_resource", "lower");
    agent.environment().put("upper", "r0");
    agent.environment().put("stack", "true");
    agent.environment().put("OCF_RESKEY_CRM_meta_interval", Integer.toString(interval));
    return agent.start().waitFor();
  }

  private void program(String name, String text) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n"),
        PosixFilePermissions.fromString("rwx------"));
  }
}

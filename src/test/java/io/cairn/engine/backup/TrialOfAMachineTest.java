package io.cairn.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script itself, with an imitated restic and a disk of four bytes. */
@Timeout(60)
class TrialOfAMachineTest {
  private final Path folder;

  TrialOfAMachineTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void withRoomItIsStarted() throws Exception {
    run("room=9; verify");
    assertThat(folder.resolve("started")).hasContent("disk");
    assertThat(folder.resolve("vm.proven")).exists();
    assertThat(folder.resolve("vm.unproven")).doesNotExist();
  }

  @Test
  void withoutRoomItSaysThatItWasOnlyRead() throws Exception {
    run("room=8; verify");
    assertThat(folder.resolve("started")).doesNotExist();
    assertThat(folder.resolve("vm.unproven")).content().contains("only read");
    assertThat(UnprovenBackup.parse(Files.readString(folder.resolve("vm.unproven"))).cause())
        .isEqualTo(UnprovenBackup.Cause.NO_ROOM_TO_START);
  }

  @Test
  void whatWasOnlyReadWaitsForTheNextWeek() throws Exception {
    run("room=8; verify; verify_again");
    assertThat(folder.resolve("asked")).content().hasLineCount(1);
  }

  @Test
  void whatFailedIsTriedAgainTheNextNight() throws Exception {
    run("room=9; verify; trial=false; ! verify; touch -d yesterday vm.unproven; verify_again");
    assertThat(folder.resolve("asked")).content().hasLineCount(3);
  }

  @Test
  void aFailedTestIsNotRepeatedWithEachOfTheDaysBackups() throws Exception {
    run("room=9; verify; trial=false; ! verify; verify_again");
    assertThat(folder.resolve("asked")).content().hasLineCount(2);
  }

  private void run(String script) throws Exception {
    String around =
        """
        home=. run=. layer=vm from=device encrypted='' volumes='' RESTIC_CACHE_DIR=./cache trial='cp "$copy" started'
        progress() { :; }
        last_lines() { echo "failed: $1"; }
        blockdev() { echo 4; }
        measure_free() { free=$room limit=$1; }
        mebibytes() { echo "$1"; }
        choose_backup() { :; }
        at_place() { echo "$*" >> asked; printf disk; }
        """;
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-euc", BackupScript.part("restore.sh") + around + script);
    assertThat(shell.directory(folder.toFile()).start().waitFor()).isZero();
  }
}

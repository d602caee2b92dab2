package io.cairn.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the script has old backups deleted, with an imitated restic and calendar. */
@Timeout(60)
class ThinningTest {
  @ParameterizedTest
  @CsvSource({
    "thin_out; thin_out, 1",
    "thin_out; day=2; thin_out, 2",
    "thin_out; keep=less; thin_out, 2",
    "thin_out; to=elsewhere; thin_out, 2",
    "works=false; thin_out; works=true; thin_out; thin_out, 2",
    "thin_out; day=2 ahead=9; thin_out, 1"
  })
  void onceADayUnlessSomethingHasChanged(String script, int times, @TempDir Path folder)
      throws Exception {
    assertThat(asked(script, folder)).hasContent("forget\n".repeat(times));
  }

  @ParameterizedTest
  @CsvSource({
    "back_up, backup",
    "verb=due; back_up, look backup",
    "rm made; back_up, look backup",
    "day=2; back_up, look backup forget",
    "keep=less; back_up, look backup forget",
    "hold_files() { day=2; }; back_up, backup",
    "works=false; ! (back_up), backup open_place"
  })
  void aSecondBackupOfTheDayNeedsNoLookAndDeletesNothing(
      String script, String calls, @TempDir Path folder) throws Exception {
    String first =
        """
        verb=run from=. run=. before='' volumes='' at=02:00 now=9 last=0
        look() { echo look >> asked; }
        open_place() { echo open_place >> asked; }
        hold_files() { :; }
        mountpoint() { :; }
        read_files() { at_once backup; }
        back_up; : > made; : > asked
        """;
    assertThat(asked(first + script, folder)).hasContent(calls.replace(' ', '\n'));
  }

  private static Path asked(String script, Path folder) throws Exception {
    String around =
        """
        home=. run=. now=9 cluster=c layer=data tag=data to=there keep=much ahead='' day=1 works=true
        progress() { :; }
        backups_that_are() { :; }
        list_all() { snapshots=''; }
        mark_complete() { :; }
        is_due() { :; }
        note_missing_bricks() { :; }
        date() { echo "$day"; }
        at_once() { echo "$1" >> asked; "$works"; }
        """;
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-euc", BackupScript.part("backup.sh") + around + script);
    assertThat(shell.directory(folder.toFile()).start().waitFor()).isZero();
    return folder.resolve("asked");
  }
}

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
  void onceADayUnlessSomethingHasChanged(String story, int times, @TempDir Path folder)
      throws Exception {
    String around =
        """
        home=. out=out cluster=c layer=data tag=data to=there keep=much ahead='' day=1 works=true
        progress() { :; }
        date() { echo "$day"; }
        at_once() { echo "$1" >> asked; "$works"; }
        """;
    ProcessBuilder shell = new ProcessBuilder("sh", "-euc", Making.SHELL + around + story);
    assertThat(shell.directory(folder.toFile()).start().waitFor()).isZero();
    assertThat(folder.resolve("asked")).hasContent("forget\n".repeat(times));
  }
}

package io.cairn.contract.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Managed files as dash writes them. */
class FileScriptTest {
  private static final String TEXT = "Cé\nCAIRN_ü 'a' \\n %s $(id)\n\n";

  @Test
  void keepsALineThatBeginsLikeTheDelimiter(@TempDir Path directory) {
    String script =
        String.join(
            "\n",
            "echo key > /etc/key",
            ManagedFile.whole("/etc/a", TEXT + ManagedFile.secretIn("/etc/key")).toShell(),
            ManagedFile.block("/etc/a", "b", TEXT).toShell(),
            "cat /etc/a");
    assertThat(new ScratchRoot(directory).run(script))
        .isEqualTo(ManagedFile.HEADER + TEXT + "key\n# BEGIN Cairn b\n" + TEXT + "# END Cairn b\n");
  }
}

package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.step.ManagedFile;
import io.cairn.shell.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script up to its overlays, in a scratch system; ip and mount are faked. */
final class RestoreOverlayTest {
  private static String mounts(Path directory, String unit) {
    String script = Shell.resource(ServiceRestoreCheck.class, "service-trial.sh");
    return new ScratchRoot(directory)
        .run(
            """
            mkdir -p /opt /etc/systemd/system
            mount -t tmpfs opt /opt
            echo %s > /etc/systemd/system/opt.mount
            ip() { :; }
            mount() { echo "$*"; }
            set -- app.service /copy /srv true
            %s"""
                .formatted(Shell.quote(unit), script.substring(0, script.indexOf("\ncd "))));
  }

  @Test
  void overlaysOptUnlessItIsALayer(@TempDir Path directory) {
    assertThat(mounts(directory, "[Mount]")).contains("lowerdir=/opt,");
    assertThat(mounts(directory, ManagedFile.HEADER))
        .contains("lowerdir=/usr,")
        .doesNotContain("/opt", "exit");
  }
}

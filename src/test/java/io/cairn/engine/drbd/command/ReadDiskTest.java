package io.cairn.engine.drbd.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.graph.name.DevicePath;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReadDiskTest {
  @Test
  void failsAtAnErrorInTheLastSector(@TempDir Path directory) {
    String script =
        """
        progress() { echo "$1"; }
        blockdev() { echo $((2147483648 + 512)); }
        dd() { case $* in *skip=2147483648*) return 1 ;; esac; }
        (%s) 2>&1 || echo failed
        """
            .formatted(DrbdCommands.readWhole(new DevicePath("/dev/vdb")).toShell());

    assertThat(new ScratchRoot(directory).run(script))
        .containsSubsequence(
            "0 % read",
            "49 % read", "99 % read", "unreadable sector after byte 2147483648", "failed");
  }
}

package io.cairn.engine.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.step.Guard;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.unit.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guard before a volume is cut, run by a shell, with what the tools of a real node say. */
class FileSystemExtentTest {
  private static final String DUMPE2FS =
      """
      Filesystem state:         clean
      Block count:              @BLOCKS@
      Block size:               4096
      """;
  private static final String DUMP_SUPER =
      """
      total_bytes		@TOTAL@
      num_devices		1
      dev_item.total_bytes	@TOTAL@
      """;
  private static final Size GIB = Size.mebibytes(1024);

  private final Path bin;

  FileSystemExtentTest(@TempDir Path bin) {
    this.bin = bin;
  }

  private static FileSystem layer(String format) {
    Stack stack =
        Stack.of(
            """
            g: { type: vg, over: /dev/disk/by-id/virtio-d, nodes: [n1] }
            v: { type: lv, over: g, size: 1G }
            f: { type: %s, over: v, mount: /srv/f }
            """
                .formatted(format));
    return (FileSystem) stack.layer("f");
  }

  private boolean holds(String format, String tool, String says) throws IOException {
    Path script = bin.resolve(tool);
    Files.writeString(script, "#!/bin/sh\ncat << 'END'\n" + says + "END\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Guard guard = FileSystemExtent.isWithin(layer(format), new DevicePath("/dev/mapper/g-v"), GIB);
    ProcessBuilder shell = new ProcessBuilder("sh", "-eu", "-c", guard.test().toShell());
    shell.environment().put("PATH", bin + ":" + System.getenv("PATH"));
    shell.redirectErrorStream(true).redirectOutput(bin.resolve("out").toFile());
    try {
      return shell.start().waitFor() == 0;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean ext4(String says) throws IOException {
    return holds("ext4", "dumpe2fs", says);
  }

  private boolean btrfs(String says) throws IOException {
    return holds("btrfs", "btrfs", says);
  }

  @Test
  void holdsForAnExt4ThatTakesJustThat() throws IOException {
    assertThat(ext4(DUMPE2FS.replace("@BLOCKS@", "262144"))).isTrue();
  }

  @Test
  void doesNotHoldForAnExt4ThatTakesABlockMore() throws IOException {
    assertThat(ext4(DUMPE2FS.replace("@BLOCKS@", "262145"))).isFalse();
  }

  /** What does not fit 31 bits is a trap of mawk, and what does not fit 53 one of every awk. */
  @Test
  void doesNotHoldForALargeOne() throws IOException {
    assertThat(ext4(DUMPE2FS.replace("@BLOCKS@", "524288"))).isFalse();
    assertThat(ext4(DUMPE2FS.replace("@BLOCKS@", "4294967296"))).isFalse();
  }

  @Test
  void doesNotHoldForAnExt4ThatIsToBeChecked() throws IOException {
    assertThat(ext4(DUMPE2FS.replace("@BLOCKS@", "262144").replace("clean", "clean with errors")))
        .isFalse();
  }

  @Test
  void doesNotHoldForOneThatSaysNothing() throws IOException {
    assertThat(ext4("")).isFalse();
    assertThat(btrfs("")).isFalse();
  }

  @Test
  void holdsForABtrfsThatTakesJustThat() throws IOException {
    assertThat(btrfs(DUMP_SUPER.replace("@TOTAL@", "1073741824"))).isTrue();
  }

  @Test
  void doesNotHoldForABtrfsThatTakesMoreOrLiesOnTwoDevices() throws IOException {
    assertThat(btrfs(DUMP_SUPER.replace("@TOTAL@", "1073745920"))).isFalse();
    assertThat(btrfs(DUMP_SUPER.replace("@TOTAL@", "2147483648"))).isFalse();
    assertThat(
            btrfs(
                DUMP_SUPER
                    .replace("@TOTAL@", "1073741824")
                    .replace("num_devices		1", "num_devices		2")))
        .isFalse();
  }
}

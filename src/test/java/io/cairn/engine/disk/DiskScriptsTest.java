package io.cairn.engine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.Command;
import io.cairn.graph.Below;
import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Size;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What sfdisk is told, on a disk of 10 GiB that tools tell of which only print. */
class DiskScriptsTest {
  private static final DiskCommands DISK = new DiskCommands(new DevicePath("/dev/sda"));

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path folder;

  @BeforeEach
  void disk() throws IOException {
    partitions("");
    sectorsOf(512);
    tool("sfdisk", "cat");
    tool("readlink", "echo /dev/sda2");
    tool("cat", "case $* in */partition) echo 2 ;; *) exec /bin/cat \"$@\" ;; esac");
  }

  private void partitions(String rows) throws IOException {
    tool("partx", "[ \"$1\" = --raw ] || exit 0\nprintf '%s'".formatted(rows));
  }

  private void sectorsOf(int bytes) throws IOException {
    tool(
        "blockdev",
        "case $1 in --getss) echo %d ;; --getsz) echo 20971520 ;; esac".formatted(bytes));
  }

  private void tool(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private static Partition partition(String name, Optional<Size> size) {
    return new Partition(
        new LayerName(name), new Below.OnDisk(new DevicePath("/dev/sda")), List.of(), size);
  }

  private String run(Command command) throws Exception {
    ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-eu", "-c", command.toShell());
    shell.environment().merge("PATH", folder + ":", (path, first) -> first + path);
    Process process = shell.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return said;
  }

  private String make(Partition layer) throws Exception {
    return run(DISK.further(layer));
  }

  @Test
  void setsTheBootFlagAgainHoweverTheWriteEnds() throws Exception {
    Path image = folder.resolve("disk");
    String clear = "dd if=/dev/zero of=%s bs=512 count=1 status=none\n".formatted(image);
    tool("interrupt", "kill -TERM $PPID");
    for (String end : List.of("true", "false", "interrupt")) {
      for (byte flag : new byte[] {0, (byte) 0x80}) {
        byte[] mbr = new byte[512];
        mbr[446] = flag;
        Files.write(image, mbr);
        Command write =
            new SharedDiskCommands(DISK.disk()).keepingBootFlag(Command.script(clear + end));
        String script = write.toShell().replace("/dev/sda", image.toString());
        assertThat(run(Command.script(script + "\necho done")))
            .isEqualTo(end.equals("true") ? "done\n" : "");
        assertThat(image).hasBinaryContent(mbr);
      }
    }
  }

  @Test
  void tellsSectorsAndNoUnitForSfdiskRoundsWhatHasOne() throws Exception {
    assertThat(run(DISK.first(partition("data", Optional.of(Size.mebibytes(1024))))))
        .isEqualTo(
            """
            label: gpt
            start=2048, size=2097152, type=linux, name="data"
            """);
  }

  @Test
  void countsInTheDisksOwnSectors() throws Exception {
    sectorsOf(4096);

    assertThat(run(DISK.first(partition("data", Optional.of(Size.mebibytes(1024))))))
        .contains("start=256, size=262144,");
    assertThat(run(DISK.grow(partition("data", Optional.empty()), Size.mebibytes(2048))))
        .isEqualTo("size=524288\n");
  }

  @Test
  void takesTheLargestFreePlaceFromAWholeMebibyteOn() throws Exception {
    // 1 GiB, 4 GiB free, one of 2 GiB that ends amid a MiB, and not quite 3 GiB
    partitions("10487808 4194305\\n2048 2097152\\n");

    assertThat(make(partition("data", Optional.of(Size.mebibytes(1024)))))
        .isEqualTo("start=2099200, size=2097152, type=linux, name=\"data\"\n");
  }

  @Test
  void takesAllThatIsLeftButTheCopyOfTheTable() throws Exception {
    partitions("2048 2097152\\n");

    assertThat(make(partition("rest", Optional.empty())))
        .isEqualTo("start=2099200, size=18870272, type=linux, name=\"rest\"\n");
  }

  @Test
  void writesNothingWhereThereIsNoRoom() throws Exception {
    partitions("2048 20000000\\n");

    assertThat(make(partition("data", Optional.of(Size.mebibytes(1024)))))
        .isEqualTo("only 966656 sectors are free\n");
  }
}

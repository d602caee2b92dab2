package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The storage of one node is changed in use, from the file and by commands: what is on it stays the
 * same, byte by byte.
 */
@Proves("caches, names, sizes and snapshots of volumes change without loss")
@Tag("lab")
@Tag("volumes")
class ChangesLabTest {
  private static final String SUMS = "sha256sum /srv/data/data /srv/docs/data";
  private static final String CACHE =
      ", cache: { on: /dev/disk/by-id/virtio-ssd, size: %s, mode: writethrough }";

  private final Path file;
  private final Program program;
  private String sums = "";

  ChangesLabTest() throws IOException {
    file = Files.createTempDirectory("cairn-changes").resolve("changes.yaml");
    Files.copy(Path.of("src/test/resources/lab/changes.yaml"), file);
    program = new Program(Path.of("").toAbsolutePath(), file.toString());
  }

  @Test
  void keepsEveryByteWhileItsStorageChanges() throws IOException {
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program.write("box", "/srv/data/data");
    program.write("box", "/srv/docs/data");
    sums = program.on("box", SUMS).exits(0).text();

    cachesComeAndGo();
    aLostCacheIsReplaced();
    aVolumeGetsAnotherNameAndSize();
    whatASnapshotHoldsComesBack();
    aSmallSnapshotGrowsOrIsLost();
    program.cairn("lab", "down").exits(0);
  }

  private void cachesComeAndGo() throws IOException {
    say("size: 320M", "size: 320M" + CACHE.formatted("128M"));
    say(CACHE.formatted("128M"), CACHE.formatted("96M"));
    say(CACHE.formatted("96M"), "");
  }

  private void aLostCacheIsReplaced() throws IOException {
    say("size: 320M", "size: 320M" + CACHE.formatted("128M"));
    program.cairn("lab", "disk", "replace", "box", "ssd").exits(0);
    program.cairn("lab", "power", "cycle", "box").exits(0);
    program.cairn("replace", "box", "VG", "--yes", "--lab").exits(0);
    program.cairn("apply", "--yes", "--lab").exits(0);
    mustBeTheSame();
    say(CACHE.formatted("128M"), "");
  }

  private void aVolumeGetsAnotherNameAndSize() {
    program.cairn("rename", "vol", "store", "--yes", "--lab").exits(0);
    program.cairn("shrink", "store", "200M", "--yes", "--lab").exits(0);
    mustBeTheSame();
  }

  private void whatASnapshotHoldsComesBack() throws IOException {
    program.cairn("snapshot", "create", "docs", "good", "--lab").exits(0);
    program.on("box", "echo lost > /srv/docs/data").exits(0);
    String lines = program.cairn("clone", "docs", "old", "--from", "good", "--lab").exits(0).text();
    String declared = lines.substring(lines.indexOf("  old-disk:"));
    apply("\nlab:", declared + "\nlab:");
    assertThat(program.on("box", "cat /srv/old/data | sha256sum; cat /srv/docs/data").text())
        .contains(sums.lines().toList().getLast().split(" ")[0])
        .contains("lost");
    program.cairn("snapshot", "restore", "docs", "good", "--yes", "--lab").exits(0);
    mustBeTheSame();
    program.on("box", "systemctl start cairn-snapshots-thin.service").exits(0);
    assertThat(program.cairn("snapshot", "list", "docs", "--lab").exits(0).text())
        .contains("good", "before-restore-", "every 15min");
  }

  private void aSmallSnapshotGrowsOrIsLost() {
    program.cairn("snapshot", "create", "data", "small", "--room", "24M", "--lab").exits(0);
    program.write("box", "/srv/data/data");
    program.cairnUntil(
        said -> !said.exits(0).text().contains("space for 24 MiB"),
        "snapshot",
        "list",
        "data",
        "--lab");
    program
        .cairn("snapshot", "restore", "data", "small", "--destroy", "data", "--yes", "--lab")
        .exits(0);
    mustBeTheSame();
    program.cairn("snapshot", "delete", "data", "small", "--yes", "--lab").exits(0);
    program.cairn("snapshot", "create", "data", "tiny", "--room", "8M", "--lab").exits(0);
    program.write("box", "/srv/data/more");
    assertThat(program.cairn("status", "--lab").text()).contains("LVM-48: Snapshot is invalid");
    program.cairn("snapshot", "delete", "data", "tiny", "--yes", "--lab").exits(0);
    mustBeTheSame();
  }

  /** Changes the file so, and the node with it, and loses nothing by that. */
  private void say(String before, String after) throws IOException {
    apply(before, after);
    mustBeTheSame();
  }

  private void apply(String before, String after) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(before);
    Files.writeString(file, text.replace(before, after));
    assertThat(program.cairn("apply", "--yes", "--lab").exits(0).text())
        .contains("a new survey finds nothing left to do");
  }

  private void mustBeTheSame() {
    assertThat(program.on("box", SUMS).exits(0).text()).isEqualTo(sums);
  }
}

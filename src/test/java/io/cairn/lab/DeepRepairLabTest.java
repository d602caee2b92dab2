package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What befalls the deep stack on three nodes while it is in use: files are deleted and come back
 * from snapshots of either level, a thin pool fills, a hard disk, an SSD and then a whole server
 * are lost and replaced.
 */
@Proves(
    value = "a three-node stack survives a full pool, and the replacement of disks and a server",
    covers = "engine.raid engine.lvm engine.drbd contract.snapshot operate")
@Tag("lab")
@Tag("long")
class DeepRepairLabTest {
  private static final String SUM = "sha256sum /srv/shop/data";

  private final Program program;
  private String before = "";

  DeepRepairLabTest() throws IOException {
    program = Program.ofCopy("src/test/resources/lab/deep.yaml");
  }

  @Test
  void outlivesWhatBefallsIt() {
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    before = program.write("one", "/srv/shop/data");
    comesBackFromSnapshotsOfEitherLevel();
    aFullPoolGetsRoom();
    for (String disk : List.of("hdd1", "ssd2")) {
      aDiskIsReplaced(disk);
    }
    aServerIsReplaced();
    program.cairn("verify", "r0", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }

  private void isAllThere() {
    assertThat(program.on("one", SUM).exits(0).text()).isEqualTo(before);
    program.awaitHealthy("deep");
    program.cairn("plan", "--lab").exits(0);
  }

  private void comesBackFromSnapshotsOfEitherLevel() {
    for (String level : List.of("r0", "shop")) {
      program.cairn("snapshot", "create", level, "good", "--lab").exits(0);
      program.on("one", "rm /srv/shop/data; sync").exits(0);
      program.cairn("snapshot", "restore", level, "good", "--yes", "--lab").exits(0);
      isAllThere();
    }
    program.cairn("snapshot", "delete", "DRBDLV1", "good", "--yes", "--lab").exits(0);
    program.cairn("snapshot", "delete", "shopdisk", "good", "--yes", "--lab").exits(0);
  }

  /** It grows by itself as far as its group goes, then says so, and goes on with a larger group. */
  private void aFullPoolGetsRoom() {
    String fill = "dd if=/dev/zero of=/srv/shop/fill bs=1M count=300 conv=fsync status=none";
    program.on("one", fill).exits(0);
    // above its autoextend threshold, the pool takes no snapshot until dmeventd has extended it
    String isBelow =
        "[ $(lvs --noheadings --options data_percent DRBDVG2/vps | cut -d . -f 1) -lt 70 ]";
    program.until(said -> said.exit() == 0, () -> program.on("one", isBelow));
    program.cairn("snapshot", "create", "shop", "full", "--lab").exits(0);
    program.on("one", fill.replace("conv=", "conv=notrunc,")).exits(0);
    program.cairnUntil(
        said -> said.text().contains("LVM-23: Thin pool is nearly full and cannot autoextend"),
        "status",
        "--lab");
    program.cairn("grow", "DRBDLV1", "+512M", "--yes", "--lab").exits(0);
    isAllThere();
    program.cairn("snapshot", "delete", "shopdisk", "full", "--yes", "--lab").exits(0);
  }

  private void aDiskIsReplaced(String disk) {
    program.cairn("lab", "disk", "fail", "one", disk).exits(0);
    program.write("one", "/srv/shop/more");
    assertThat(program.cairn("status", "--lab").text())
        .contains("RAID-05: Array is degraded")
        .contains("failed: /dev/disk/by-id/virtio-" + disk);
    program.cairn("lab", "disk", "replace", "one", disk).exits(0);
    program.cairn("apply", "--yes", "--lab").exits(0);
    isAllThere();
  }

  private void aServerIsReplaced() {
    program.cairn("lab", "replace", "two").exits(0);
    assertThat(program.cairn("replace", "two", "--yes", "--lab").exits(0).text())
        .contains("its replica of r0-lower is resynced from one");
    isAllThere();
  }
}

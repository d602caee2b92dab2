package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A virtual machine on a replicated disk, as examples/machine.yaml has it. It counts on its disk
 * how often it was started and stopped in order, and so tells whether it has met its own disk
 * again.
 */
@Tag("lab")
@Tag("machines")
class MachineLabTest {
  /**
   * An installer's CD: its program writes a boot sector onto the first disk, by the BIOS, and
   * starts the machine anew. That sector copies itself to the second one: so both tell that the
   * disk was started from.
   */
  private static final String INSTALLER =
      """
      set -e
      dir=$(mktemp -d)
      bytes() { perl -e 'print pack("H*", shift)' "$1"; }
      {
        bytes 31c08ec0bb007eb80103b90100ba8000cd13b0fee664f4ebfd; head -c 487 /dev/zero
        bytes 31c08ec0bb007cb80103b90200ba8000cd13f4ebfd; head -c 425 /dev/zero
        bytes 80000101830101ff0100000010000000; head -c 48 /dev/zero; bytes 55aa; head -c 1024 /dev/zero
      } > "$dir/boot"
      genisoimage -quiet -o /srv/installer.iso -b boot -no-emul-boot -boot-load-size 4 "$dir"
      """;

  @Test
  void itMeetsItsDiskAgainWhereverItRuns() throws Exception {
    Program program =
        Program.ofCopy(
            "examples/machine.yaml",
            text ->
                text.replace("size: 10G", "size: 1G")
                    + "backup: { to: \"sftp:root@10.1.0.6:/srv/backup\" }\n");
    program.cairn("lab", "down").exits(0);
    program.cairn("lab", "up").exits(0);
    program.awaitHealthy("machine");
    program.cairn("plan", "--lab").exits(0);
    Marks.await(program, "host1", "starts=x\n");
    program.on("host1", "ls /sys/class/net/br0/brif | grep vnet").exits(0);
    program.cairn("snapshot", "create", "web", "first", "--lab").exits(0);

    BackupPlace.letIn(program, "host2");
    program.cairn("backup", "run", "web", "--lab").exits(0);
    assertThat(program.cairn("backup", "verify", "web", "--lab").exits(0).text())
        .contains("starting the restored copy");
    program
        .cairn("backup", "restore", "web", "--in-place", "--destroy", "web", "--yes", "--lab")
        .exits(0);
    Marks.await(program, "host1", "starts=xx\n");

    program.cairn("move", "web", "host2", "--offline", "--yes", "--lab").exits(0);
    Marks.await(program, "host2", "starts=xxx\nstops=x\n");
    assertThat(program.on("host1", "virsh list --name").exits(0).text()).isBlank();
    program.cairn("plan", "--lab").exits(0);

    program.cairn("lab", "power", "off", "host2").exits(0);
    program.cairn("failover", "web", "host1", "--yes", "--lab").exits(0);
    Marks.await(program, "host1", "starts=xxxx\nstops=x\n");

    program.cairn("lab", "power", "on", "host2").exits(0);
    program.cairn("rejoin", "host2", "--yes", "--lab").exits(0);
    program.awaitHealthy("machine");
    program.cairn("plan", "--lab").exits(0);

    program.cairn("snapshot", "restore", "web", "first", "--yes", "--lab").exits(0);
    Marks.await(program, "host1", "starts=xx\n");
    program.cairn("snapshot", "delete", "web", "first", "--yes", "--lab").exits(0);
    program.cairn("grow", "web", "+1G", "--yes", "--lab").exits(0);
    assertThat(program.on("host1", "virsh domblkinfo web vda").exits(0).text())
        .containsPattern("Capacity: +21\\d{8}\n");
    program.cairn("destroy", "web", "--destroy", "web", "--yes", "--lab").exits(0);
    assertThat(program.on("host1", "virsh list --all --name").exits(0).text()).isBlank();

    program.on("host1", INSTALLER).exits(0);
    Path file = Path.of(program.file());
    Files.writeString(
        file, Files.readString(file).replace("image: debian/13", "image: /srv/installer.iso"));
    program.cairn("apply", "--yes", "--lab").exits(0);
    program
        .on(
            "host1",
            "timeout 300 sh -c 'until cmp --silent --bytes=512 --ignore-initial=0:512 /dev/drbd0 /dev/drbd0 && ! cmp --silent --bytes=512 /dev/drbd0 /dev/zero; do sleep 1; done'")
        .exits(0);
    program.cairn("plan", "--lab").exits(0);
    program.cairn("lab", "down").exits(0);
  }
}

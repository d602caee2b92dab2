package io.cairn.engine.drbd.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node's script with the real drbdadm and drbdmeta, on loop devices. Needs root. */
@Tag("slow")
class MetadataPairingTest {
  private static final String SETUP =
      """
    cd "$1"
    mount -t tmpfs none /var/lib/drbd
    mount -t tmpfs none /run
    mkdir /run/lock
    trap 'losetup --detach $loops; rm -f disk other meta' EXIT
    for name in disk other meta; do
      truncate --size 8M $name.img
      ln -s "$(losetup --find --show $name.img)" $name
      loops="${loops:-} $(readlink $name)"
    done
    cat > conf <<END
    global { usage-count no; }
    resource r0 {
      device minor 77; disk "$PWD/disk"; meta-disk "$PWD/meta";
      on $(uname -n) { address 127.0.0.1:7788; }
      on peer { address 127.0.0.2:7788; }
    }
    END
    run() { sh script "$1" r0; }
    fill() { dd if=/dev/$2 of=$1 bs=1M count=1 oflag=direct status=none; }
    md() { drbdmeta --force 77 v08 meta flex-external "$@"; }
    promote() { run create; md set-gi 1234:0:0:0:1:1; }
    use() { promote; fill disk urandom; run check; }
    refuses() { if run $1; then exit 1; fi; }
    mounted() { mkfs.ext4 -qF disk; mkdir at; mount -o $1 disk at; run check || true; umount at; }
    # these fake the kernel's DRBD, a power cut before create-md, and systemd
    attached() { sed 's/^is_attached() {/& return 0/' script > faked; sh faked $1 r0; }
    cut_off() { sed 's/drbdadm create-md/exit 0 #/' script > faked; sh faked $1 r0; }
    cp /bin/true systemd-run
    PATH=$PWD:$PATH
    echo 'echo attached' > attach
    """;

  /** Fakes a boot, by a new ID and counters that begin at 0, and the kernel's metadata write. */
  private static final String HISTORY =
      """
    sed -i 's,/proc/sys/kernel/random/boot_id,boot,; s,writes + discards,& - $(cat $1.zero),' script
    reactivate() { awk '{ print $7 + $14 }' /sys/block/$(basename $(readlink $1))/stat > $1.zero; }
    boot() { cat /proc/sys/kernel/random/uuid > boot; rm -f /run/cairn-*; reactivate disk; reactivate meta; }
    poke() { printf $3 | dd of=$1 bs=1 seek=$2 conv=fsync status=none; }
    kernel() { poke meta 63 l; }
    resize() { truncate --size $1 disk.img; losetup --set-capacity $(readlink disk); }
    has() { resize 300M; promote; mkfs.$1 -q disk; run up; kernel; }
    stop() { run seal; }
    visit() { mount -o $1 disk at; touch at/file || true; umount at; }
    dirty() { debugfs -w -R 'feature needs_recovery' disk; }
    mkdir at
    boot
    """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    has ext4; stop; visit rw                                    | bypassed
    has ext4; stop; visit rw; run down; boot                    | bypassed
    has xfs; visit rw; stop; visit rw; boot                     | bypassed
    has btrfs; stop; visit rw; boot                             | bypassed
    has ext4; dirty; stop; visit ro; boot                       | bypassed
    has ext4; visit rw; kernel                                  | bypassed
    has ext4; stop; visit rw; kernel; run down; boot            | bypassed
    has xfs; visit rw                                           | bypassed
    has ext4; visit rw; run pair; run up                        | paired attached
    has ext4; stop; e2fsck -fy disk                             | bypassed
    use; stop; poke disk 5M x; refuses up; boot                 | bypassed
    has ext4; dirty; boot; visit ro                             | bypassed
    has ext4; mv attach a; refuses up; mv a attach; visit rw    | bypassed
    has ext4; stop; visit rw; refuses up; fill disk zero        | orphaned
    has ext4; stop; visit rw; refuses up; run pair              | paired attached
    has ext4; stop; boot                                        | paired attached
    has ext4; stop; reactivate disk; resize 310M                | paired attached
    has ext4; dirty; stop; visit ro,noload; e2fsck -fn disk     | paired attached
    has xfs; stop; visit ro,norecovery                          | paired attached
    has btrfs; stop; visit ro,rescue=nologreplay                | paired attached
    has ext4; stop; run up; visit rw; boot                      | paired attached
    has ext4; stop; kernel; visit rw; boot                      | paired attached
    has ext4; boot; kernel; visit rw                            | paired attached
    has ext4; reactivate meta                                   | paired attached
    has ext4; stop; run owns; wipefs --all disk                 | paired attached
    has ext4; stop; ln -s /dev/full r0.pairing.baseline.new     | paired attached
    has ext4; rm r0.pairing.baseline; boot                      | paired attached
    run create; stop; fill disk zero                            | paired attached
    """)
  void refusesOnlyADiskThatWasWrittenToWithoutDrbd(
      String change, String expected, @TempDir Path folder) throws IOException {
    attachesOnlyTheDiskThatTheMetadataDescribes(HISTORY + change, expected, folder);
  }

  @ParameterizedTest
  @CsvSource({
    "wwid=a, wwid=a device/serial=b, paired",
    "wwid=a device/serial=b, wwid=a, paired",
    "wwid=a device/serial=b, wwid=c device/serial=b, orphaned",
    "wwid=a, serial=b, orphaned",
    "nsid=1 device/serial=b, nsid=2 device/serial=b, orphaned",
    "nsid=1 device/serial=b wwid=a, nsid=1 device/serial=b wwid=c, paired"
  })
  void comparesTheAttributesThatBothKernelsHave(
      String before, String after, String state, @TempDir Path folder) throws IOException {
    String change =
        """
        sed -i 's/^sysfs() .*/sysfs() { echo sys; }/' script
        has() { rm -rf sys; mkdir -p sys/device sys/holders; for it; do echo ${it#*=} > sys/${it%%=*}; done; }
        has %s; use; has %s"""
            .formatted(before, after);

    attachesOnlyTheDiskThatTheMetadataDescribes(
        change, state.replace("paired", "paired attached"), folder);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    true                                               | blank
    run create                                         | paired attached
    use                                                | paired attached
    use; fill disk zero                                | orphaned
    use; fill other urandom; mv other disk             | orphaned
    use; fill other urandom; mv other disk; run pair   | paired attached
    use; mv other disk; run create                     | paired attached
    promote                                            | paired attached
    promote; fill disk urandom; attached watch; fill disk zero | orphaned
    use; fill disk zero; attached down                 | paired attached
    use; fill disk zero; run down; run owns            | orphaned
    promote; mv other disk; refuses owns               | orphaned
    use; mounted ro                                    | paired attached
    use; mounted rw; refuses discard                   | bypassed
    promote; mounted rw; fill disk zero                | orphaned
    use; mounted rw; fill disk zero; run create        | paired attached
    use; run discard                                   | paired attached
    use; cut_off discard; cmp -n 1M disk /dev/zero     | blank
    use; mv other meta                                 | blank
    use; md write-dev-uuid 99                          | foreign
    use; rm r0.pairing                                 | foreign
    use; run erase                                     | blank
    run erase; fill meta urandom                       | orphaned
    run erase; mkswap meta                             | foreign
    fill meta urandom; if run create; then exit 1; fi  | foreign
    """)
  void attachesOnlyTheDiskThatTheMetadataDescribes(
      String change, String expected, @TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("script"),
        "drbdadm() { /lib/drbd/drbdadm-84 --config-file conf \"$@\"; }\n"
            + ExternalMetadata.script()
                .text()
                .replace(DrbdPaths.ROLES, folder.toString())
                .replace(DrbdPaths.SCRIPT, "attach"));
    String script = SETUP + change + "\necho result: $(exec 2> /dev/null; run state; run up)";

    LocalCommand.Result result =
        LocalCommand.of(
                "unshare", "--mount", "--net", "sh", "-euc", script, "sh", folder.toString())
            .run(_ -> {});

    assertThat(result.output().strip()).endsWith("result: " + expected);
  }
}

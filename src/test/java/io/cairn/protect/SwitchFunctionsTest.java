package io.cairn.protect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.proposal.MountInspection;
import io.cairn.provider.lab.local.LocalCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The functions of the switch and the inspection, on real file systems in image files. Needs root.
 */
@Tag("slow")
class SwitchFunctionsTest {
  private static final String SETUP =
      """
      cd "$1"
      format=$2 disk=$1/image mount=$1/data options=defaults retired='# retired: '
      mkdir data
      truncate --size 320M image
      "mkfs.$format" -q -L old image > /dev/null
      truncate --size 324M image
      """;

  private final Path folder;

  SwitchFunctionsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private String run(String format, String script) {
    String functions =
        Protection.serviceLibrary()
            + "\n"
            + Protection.script("functions.sh").text().replace("/etc/fstab", "./fstab");
    LocalCommand.Result result =
        LocalCommand.of(
                "unshare",
                "--mount",
                "sh",
                "-euc",
                SETUP + functions + "\n" + script,
                "sh",
                folder.toString(),
                format)
            .run(_ -> {});
    assertThat(result.status()).as(result.output()).isZero();
    return result.output().strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ext4", "xfs", "btrfs"})
  void findsTheLastByteOfTheFileSystem(String format) {
    assertThat(run(format, "ends_before 335544320; ends_before 335544319 || echo refused"))
        .isEqualTo("refused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ext4", "xfs", "btrfs"})
  void setsAndClearsTheLabel(String format) {
    String script =
        """
        disk=$(losetup --find --show image)
        trap 'losetup --detach "$disk"' EXIT
        for new in r0-data ''; do relabel "$new" > /dev/null; printf '[%s]' "$(tag_of LABEL)"; done""";

    assertThat(run(format, script)).isEqualTo("[r0-data][]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UUID=12 $mount", "LABEL=old\t$mount/", "  /dev/vg0/pg $mount"})
  void retiresAndRestoresOnlyItsFstabLine(String line) {
    String script =
        """
        printf '%%s ext4\\n' "%s" "/dev/other ${mount}2" "#/dev/former $mount" | tee before > fstab
        retire_fstab; retire_fstab
        awk '!/^#/ { print $1 }' fstab
        restore_fstab; cmp fstab before"""
            .formatted(line);

    assertThat(run("ext4", script)).isEqualTo("/dev/other");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      umount data; touch data/old; mount image data     | the mount hides files
      mkdir wal; ln -s ../wal data/pg_wal               | would not be replicated
      mkdir other; mount --bind data other              | also mounted at
      mkdir data/sub; mount -t tmpfs none data/sub      | is mounted below it
      echo "$mount/x /srv/x none bind,noauto" > fstab   | at /srv/x
      umount data                                       | is not a mount point
      """)
  void theInspectionNamesAnObstacle(String change, String obstacle) {
    String probe = MountInspection.probe(folder + "/data", "false", "/dev/null").script();

    assertThat(
            run(
                "ext4",
                "mount image data; : > fstab; export LIBMOUNT_FSTAB=$PWD/fstab; systemctl() { :; }\n"
                    + change
                    + "\nset +e\n"
                    + probe))
        .containsOnlyOnce("obstacle ")
        .contains(obstacle);
  }

  @Test
  void unmountsAnXfsThatHasShutDown() {
    String script =
        """
        services=
        mount image data; xfs_io -x -c shutdown data
        stop_and_unmount; grep -c -F "$mount" /proc/self/mounts || true""";

    assertThat(run("xfs", script)).isEqualTo("0");
  }

  @Test
  void findsAMountOfADeviceThatIsNoVolume() {
    String script =
        """
    disk=$(losetup --find --show image)
    trap 'losetup --detach "$disk"' EXIT
    sleep() { :; }
    is_closed; mount "$disk" data; is_closed || echo open; umount data""";

    assertThat(run("ext4", script)).isEqualTo("open");
  }

  @Test
  void restoresTheOriginalLineAndKeepsLaterOnesAsComments() {
    String script =
        """
        mount=/srv
        echo '/dev/vg0/pg /srv' > fstab
        retire_fstab
        sed -i '1i /dev/drbd0 /srv' fstab
        echo "${retired}LABEL=old /srv" >> fstab
        retire_fstab; restore_fstab; paste -s -d '|' fstab""";

    assertThat(run("ext4", script))
        .isEqualTo(
            "# disabled by Cairn: /dev/drbd0 /srv|/dev/vg0/pg /srv|# disabled by Cairn: LABEL=old /srv");
  }
}

package io.cairn.protect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.StepWarning;
import io.cairn.proposal.MountInspection;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy of directories and its reversal, with rsync on real file systems. Needs root. */
@Tag("slow")
class CopyFunctionsTest {
  private static final String STEPS =
      """
      copy() { for_each copy_all; }
      switch() (
      %s
      )
      copy_back() { for_each copy_all_back; }
      switch_back() (
      %s
      )
      # a condition would turn 'set -e' off
      fails() { set +e; (set -e; "$@"); failure=$?; set -e; [ $failure != 0 ]; }
      """
          .formatted(
              Protection.script("switch-to-copy.sh")
                  .withShell("writeUnits", ":")
                  .withShell("units", "db.mount www.mount r0.target")
                  .text(),
              Protection.script("switch-from-copy.sh")
                  .withShell("removeUnits", ":")
                  .withShell("mountUnits", "db.mount www.mount")
                  .text());

  private static final String RUNS_ON_COPY =
      "[ -e running ]; mountpoint -q root/db; mountpoint -q root/www\n";

  private static final String RUNS_AS_BEFORE =
      "[ -e running ]; fails mountpoint -q root/db; : > root/db/new; ls -A /etc/systemd/system/*.service.d\n";

  private final Path folder;

  CopyFunctionsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private String run(String script) throws IOException {
    String whole =
        String.join(
            "\n",
            Files.readString(Path.of("src/test/resources/protect/directories.sh")),
            Protection.serviceLibrary(),
            Protection.script("copy.sh").text(),
            STEPS,
            script);
    LocalCommand.Result result =
        LocalCommand.of("unshare", "--mount", "sh", "-euc", whole, "sh", folder.toString())
            .run(_ -> {});
    assertThat(result.status()).as(result.output()).isZero();
    return result.output().replace(folder + "/", "").strip();
  }

  @Test
  void keepsEveryPropertyOfTheFilesThereAndBack() throws IOException {
    String script =
        """
        ln root/db/table root/db/same; ln -s table root/db/link; mkfifo root/db/pipe
        truncate --size 1G root/db/sparse; echo odd > 'root/db/two
        lines'
        chown -R 500:600 root/db; chmod 2710 root/db; setfacl -m u:7:r root/db/table
        describe root/db > before
        copy; switch
        %s
        describe root/db | cmp - before
        echo later > root/db/table; rm root/db/pipe; describe root/db > later
        copy_back; switch_back
        describe root/db | cmp - later
        describe root/db.before-cairn | cmp - before
        %s
        ls root"""
            .formatted(RUNS_ON_COPY, RUNS_AS_BEFORE);

    assertThat(run(script).lines())
        .containsExactly("db", "db.before-cairn", "lost+found", "www", "www.before-cairn");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo more >> table; rm -r '#temp'; echo new > other",
        "touch -r table ../time; echo again > table; touch -r ../time table",
        "touch -r '#temp/table' ../time; echo secret > '#temp/table'; touch -r ../time '#temp/table'",
        "mv a c; mv b a; mv c b",
        "rm same; echo parted > same"
      })
  void copiesWhatChangesUntilTheStop(String change) throws IOException {
    String script =
        """
        mkdir root/db/a root/db/b; echo 1 > root/db/a/f; echo 2 > root/db/b/f
        touch -r root/db/a/f root/db/b/f; ln root/db/table root/db/same
        copy
        before_stop() (cd root/db; %s)
        switch
        %s
        describe root/db.before-cairn > before; describe root/db | diff - before"""
            .formatted(change, RUNS_ON_COPY);

    assertThat(run(script)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      before_stop() { head -c 12M /dev/urandom > root/www/large; } | No space left
      progress() { case $1 in stop*) exec 7< root/www/index ;; esac; } | root/www is still in use
      progress() { case $1 in *rest*www) was_equal() { date > "$from/late"; } ;; esac; } | Another program writes to root/www
      """)
  void aFailedSwitchLeavesTheServicesOnTheOldDirectories(String fault, String message)
      throws IOException {
    String script =
        "copy\n%s\nfails switch\n%scat root/db/table root/www/index"
            .formatted(fault, RUNS_AS_BEFORE);

    assertThat(run(script))
        .contains(message)
        .endsWith("The services run on the old directories again.\nfirst\npage");
  }

  @ParameterizedTest
  @ValueSource(strings = {"switch", "switch_back"})
  void aKilledSwitchCanBeFinishedOrUndone(String next) throws IOException {
    String script =
        """
        copy; echo last > root/www/index
        progress() { case $1 in *rest*www) sh -c 'kill -KILL $PPID' ;; esac; }
        fails switch 2> /dev/null
        progress() { :; }
        [ ! -e running ]; fails touch root/db/new 2> /dev/null
        %s
        [ -e running ]; cat root/db/table root/www/index"""
            .formatted(next);

    assertThat(run(script)).isEqualTo("first\nlast");
  }

  @Test
  void anUndoThatIsKilledKeepsTheLaterWrites() throws IOException {
    String script =
        """
        copy; switch; copy_back; echo later > root/www/index
        progress() { case $1 in *rest*www) sh -c 'kill -KILL $PPID' ;; esac; }
        fails switch_back 2> /dev/null
        progress() { :; }
        systemctl start db.mount www.mount r0.target; echo again > root/db/table
        switch_back; switch_back
        fails mountpoint -q root/db; [ -e running ]; cat root/db/table root/www/index""";

    assertThat(run(script)).isEqualTo("again\nlater");
  }

  @Test
  void bothSwitchesReportAServiceThatSystemdHasKilled() throws IOException {
    String script =
        """
        journalctl() { echo "systemd[1]: app.service: Failed with result 'timeout'."; }
        copy; switch; copy_back; switch_back""";

    assertThat(StepWarning.in(run(script)))
        .hasSize(2)
        .allMatch(warning -> warning.contains("was killed: app.service"));
  }

  @Test
  void aFormerHardLinkKeepsItsContent() throws IOException {
    String script =
        """
        cd root/db; ln table same; cd ../..; copy
        cp -p root/db/same root/new; mv root/new root/db/same; for_each copy_changes
        echo more >> root/db/same
        switch; cat root/db/table""";

    assertThat(run(script)).isEqualTo("first");
  }

  @ParameterizedTest
  @ValueSource(strings = {"switch", "switch_back"})
  void anInterruptedSwitchGoesOnOnlyWithTheSameDirectories(String next) throws IOException {
    assertThat(run(": > record/switching; mounts=${mounts% *}; fails " + next))
        .startsWith("This has begun with root/db root/www.");
  }

  @Test
  void neverCopiesOverAFileSystemThatWasInUse() throws IOException {
    assertThat(run("copy; switch; echo later > root/db/table; fails copy; cat root/db/table"))
        .contains("has files other than an unused copy of root/db")
        .endsWith("later");
  }

  @Test
  void doesNotTakeAnEarlierDirectoryForTheData() throws IOException {
    assertThat(run("copy; mkdir root/www.before-cairn; fails switch; [ -e running ]"))
        .isEqualTo("root/www.before-cairn exists already. No service was stopped.");
  }

  @Test
  void doesNotFillTheOldFileSystem() throws IOException {
    String script =
        "copy; switch; fallocate -l 15M root/db/large; fallocate -l 15M root/other; fails copy_back\n";

    assertThat(run(script + RUNS_ON_COPY)).startsWith("root/db.cairn-undo needs 15 MiB");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      mv root/www root/real; ln -s real root/www         | root/www leads through a link; name root/real
      rm -r root/www                                     | root/www is not a directory
      mount "$(cat www.device)" root/www                 | root/www is a mount point
      mkdir root/db/sub; mount -t tmpfs none root/db/sub | root/db/sub is mounted below root/db
      mkdir other; mount --bind 'root/db/#temp' other    | root/db is also mounted at other
      echo "/dev/x $PWD/root/db ext4 defaults" > fstab   | /etc/fstab mounts /dev/x at root/db
      truncate -s 120M b; mkfs.btrfs -q b; mount b root; mkdir root/db root/www; btrfs -q subvolume create root/db/sub | root/db/sub is a Btrfs subvolume
      mkdir root/db.before-cairn                         | root/db.before-cairn is left from
      mkdir root/wal; ln -s ../wal root/db/wal           | root/db/wal leads to data that would not
      """)
  void theInspectionNamesAnObstacle(String change, String obstacle) throws IOException {
    assertThat(inspect(change)).containsOnlyOnce("obstacle ").contains("obstacle " + obstacle);
  }

  @Test
  void theInspectionMeasuresEachDirectory() throws IOException {
    assertThat(inspect("ln -s ../www root/db/pages").lines())
        .filteredOn(line -> line.matches("(directory|obstacle|inspected) .*"))
        .containsExactly("directory root/db 4096 5", "directory root/www 2048 2", "inspected all");
  }

  private String inspect(String change) throws IOException {
    List<String> paths = List.of(folder + "/root/db", folder + "/root/www");
    return run(
        ": > fstab; export LIBMOUNT_FSTAB=$PWD/fstab\n%s\nset +e\n%s"
            .formatted(change, new MountInspection.Probes(paths, List.of()).probe().script()));
  }
}

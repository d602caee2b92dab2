package io.cairn.engine.export;

import static io.cairn.engine.export.FileServer.DOCS;
import static io.cairn.engine.export.FileServer.HOME;
import static io.cairn.engine.export.FileServer.LUN;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.LoopbackServer;
import io.cairn.contract.ScratchRoot;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of the nodes' script that need no server. */
final class ExportScriptTest {
  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path directory;

  private static String script(String export) {
    FileServer files = FileServer.of(export);
    return FileServer.written(
        files.plan(), ExportServer.all(files.stack().context().cluster()).getFirst().script());
  }

  /** Runs the commands with the export's script as /s, and its file system mounted. */
  private String run(String export, String commands) {
    return new ScratchRoot(directory)
        .run(
            "printf %%s %s > /s\nmkdir -p /srv/data /run/cairn\nmount -t tmpfs data /srv/data\n%s"
                .formatted(Shell.quote(script(export)), commands));
  }

  @Test
  void passesShellCheck() throws IOException {
    for (String export : List.of(HOME, DOCS, LUN)) {
      Path file = Files.writeString(directory.resolve("export.sh"), script(export));

      assertThat(
              LoopbackServer.run(
                  "shellcheck --shell=sh --severity=warning --exclude=SC2034 " + file))
          .matches(result -> result.status() == 0);
    }
  }

  @Test
  void createsADirectoryForNobodyAndLeavesAnExistingOne() {
    assertThat(
            run(
                HOME,
                """
                sh /s start; stat -c %u:%g /srv/data/home
                chown 7:8 /srv/data/home; sh /s start; stat -c %u:%g /srv/data/home"""))
        .isEqualTo("65534:65534\n7:8\n");
  }

  @Test
  void exportsNeitherALinkNorAnEmptyMountPoint() {
    assertThat(run(HOME, "ln -s /etc /srv/data/home; sh /s start"))
        .isEqualTo("/srv/data/home contains a symbolic link\nexit 1");
    assertThat(run(HOME, "umount /srv/data; sh /s start"))
        .isEqualTo("/srv/data is not mounted\nexit 1");
  }

  @Test
  void closesOnlyTheSharesThatLoseAUser() {
    String before = DOCS.replace("accounting", "root, bob") + DOCS.replace("docs", "more");
    String configuration =
        FileServer.written(FileServer.of(before).plan(), "/etc/samba/cairn.conf");

    assertThat(
            run(
                before,
                """
                mkdir /etc/samba; printf %%s %s > /etc/samba/cairn.conf
                sed -i 's|^case $1 in|smbcontrol() { echo "$3 ${4-}"; }; prepare() { :; }; nft() { :; }; &|' /s
                sh /s start; sh /s reload
                sed -i 's/ bob$//' /etc/samba/cairn.conf; sh /s reload"""
                    .formatted(Shell.quote(configuration))))
        .isEqualTo("reload-config \nreload-config \nclose-share docs\n");
  }

  @Test
  void storesASecretAsItWasTyped() {
    String typed = "a \"$(b)\" \\n 'c' %s ";

    assertThat(
            run(
                LUN,
                """
                printf '%%s\\n' %s | sh /s password lun0 7
                cd /var/lib/cairn/exports/iscsi-ip; stat -c %%a . lun0; cat lun0"""
                    .formatted(Shell.quote(typed))))
        .isEqualTo("700\n600\n7\n" + typed + "\n");
  }

  @Test
  void refusesASecretThatLioWouldNotEnforce() {
    for (String typed : List.of("short", "NULL and some more", "twelve letters ü")) {
      assertThat(run(LUN, "echo '%s' | sh /s password lun0 7".formatted(typed)))
          .startsWith("a CHAP secret has ")
          .endsWith("exit 1");
    }
  }

  @Test
  void forgetsTheSecretOfAPreviousUser() {
    assertThat(
            run(
                LUN,
                """
                for key in lun0 former; do printf '7\\nsecret\\n' | sh /s store $key; done
                sh /s configure; ls /var/lib/cairn/exports/iscsi-ip"""))
        .isEqualTo("lun0\n");
  }
}

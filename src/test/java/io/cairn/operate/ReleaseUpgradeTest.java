package io.cairn.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.step.AptCommands;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of a release upgrade, with the real apt and dpkg. */
final class ReleaseUpgradeTest {
  private final ScratchRoot root;

  ReleaseUpgradeTest(@TempDir Path directory) {
    root = new ScratchRoot(directory);
  }

  @Test
  void onlyTheInstallationChangesTheNode() throws IOException {
    assertThat(
            run(
                """
            show() { stage; cut -d ' ' -f 4,5 /etc/apt/sources.list; dpkg-query --show | xargs; }
            prepare; show; upgrade; show; cat /tmp/systemctl
            """))
        .isEqualTo(
            """
            OLD
            file:/mirror-bookworm bookworm
            base-files 12.4 postgresql-15 15
            INSTALLED
            file:/mirror-bookworm trixie
            base-files 13.8 pacemaker 3 postgresql-15 15
            stop pacemaker.service
            stop corosync.service
            mask pacemaker.service corosync.service
            unmask pacemaker.service corosync.service
            """);
  }

  @Test
  void readsSourcesInTheDeb822Format() throws IOException {
    assertThat(
            run(
                """
            cd /etc/apt; rm sources.list
            printf '%s\\r\\n' 'Types: deb' 'URIs: file:/mirror-bookworm' Suites:bookworm 'Components: main' \\
              'Architectures: all' 'Trusted: yes' > sources.list.d/debian.sources
            prepare; upgrade; grep -o Suites:trixie sources.list.d/debian.sources; stage
            """))
        .isEqualTo("Suites:trixie\nINSTALLED\n");
  }

  @Test
  void resumesWithAHalfUnpackedPackage() throws IOException {
    assertThat(
            run(
                """
            prepare; mv /mirror-bookworm/pacemaker_3.deb /tmp; upgrade > /dev/null || stage
            grep -c unmask /tmp/systemctl || true
            dpkg --unpack /tmp/pacemaker_3.deb > /dev/null; mv /tmp/pacemaker_3.deb /mirror-bookworm
            sed -i 's/ok unpacked/reinstreq unpacked/' /var/lib/dpkg/status
            upgrade; stage; dpkg --audit
            """))
        .isEqualTo("INSTALLING\n0\nINSTALLED\n");
  }

  /** OpenSSH is unpacked, and cannot be configured before its libraries. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "libreadline8 prerm",
        "libreadline8 postrm",
        "libreadline8t64 preinst",
        "libssl prerm",
        "libssl preinst",
        "libssl postrm",
        "libssl postinst",
        "pacemaker preinst",
        "openssh-server postinst"
      })
  void resumesAfterDpkgIsKilled(String maintainerScript) throws IOException {
    assertThat(
            run(
                """
            installed libssl 1; offered libssl 3
            installed libreadline8 8; offered libreadline8t64 1:8 'Conflicts: libreadline8'
            installed openssh-server 1:9.3; offered openssh-server 1:10 'Depends: libssl (>= 3), libreadline8t64'
            prepare; dpkg --unpack /mirror-bookworm/openssh-server_10.deb > /dev/null
            echo %s > /tmp/interrupt; upgrade > /dev/null || stage
            upgrade; stage; packages
            """
                    .formatted(maintainerScript)))
        .isEqualTo(
            """
            INSTALLING
            INSTALLED
            base-files 13.8 libreadline8t64 1:8 libssl 3 openssh-server 1:10 pacemaker 3 postgresql-15 15
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      apt-mark hold base-files | these packages are on hold
      installed rabbitmq-server 3 | rabbitmq-server needs a migration
      installed openssh-server 1:9.2p1-2+deb12u3 | this OpenSSH refuses logins
      echo vm.swappiness=1 > /etc/sysctl.conf | Debian 13 ignores /etc/sysctl.conf
      echo 'deb [trusted=yes] file:/other bookworm main' >> /etc/apt/sources.list | has no Debian 13
      offered base-files 14.1 | apt would not install Debian 13
      offered pacemaker 4 'Conflicts: postgresql-15' | postgresql-15
      sed -i s/9999/999/ /usr/local/bin/df | less than 2048 MiB are free in /usr
      """)
  void refusesBeforeAnyChange(String cause, String message) throws IOException {
    assertThat(run(cause + "\nprepare || stage")).contains(message).endsWith("OLD\n");
  }

  private String run(String script) throws IOException {
    String prepare =
        "progress() { :; }\n"
            + AptCommands.PATIENTLY
            + "\n"
            + ReleaseUpgrade.prepareScript(List.of("pacemaker"));
    return root.run(
        Files.readString(Path.of("src/test/resources/operate/debian-12.sh"))
            + "stage() {\n%s}\n".formatted(ReleaseUpgrade.stageScript())
            + quietFunction("prepare", prepare)
            + quietFunction("upgrade", ReleaseUpgrade.installScript(true))
            + script);
  }

  private static String quietFunction(String name, String script) {
    return "%s() { sh -eu -c %s > /tmp/log 2>&1 || ! cat /tmp/log; }\n"
        .formatted(name, Shell.quote(script));
  }
}

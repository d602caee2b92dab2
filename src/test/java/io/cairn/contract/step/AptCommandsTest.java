package io.cairn.contract.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The second attempt of an interrupted installation, with the real apt and dpkg. */
final class AptCommandsTest {
  private final ScratchRoot root;

  AptCommandsTest(@TempDir Path directory) {
    root = new ScratchRoot(directory);
  }

  /** Corosync is unpacked, and cannot be configured before its libraries. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "libknet preinst",
        "libknet postinst",
        "libssl prerm",
        "libssl preinst",
        "libssl postrm",
        "corosync postinst"
      })
  void completesTheInstallationAfterDpkgIsKilled(String maintainerScript) throws IOException {
    String script =
        """
        installed libssl 1; offered libssl 3; offered libknet 1:1.25
        offered corosync 3 'Depends: libknet, libssl (>= 3)'; apt-get -qq update
        dpkg --unpack /mirror-bookworm/corosync_3.deb > /dev/null
        echo %s > /tmp/interrupt; apt-get -qq --fix-broken install > /dev/null 2>&1 || echo interrupted
        step; packages
        """
            .formatted(maintainerScript);

    assertThat(run(script, "corosync", "--no-remove"))
        .isEqualTo(
            """
            interrupted
            base-files 12.4 corosync 3 libknet 1:1.25 libssl 3 postgresql-15 15
            """);
  }

  @Test
  void completesTheReplacementOfAPackage() throws IOException {
    String script =
        """
        installed timesyncd 1; offered chrony 4 'Conflicts: timesyncd'; apt-get -qq update
        echo timesyncd postrm > /tmp/interrupt; step > /dev/null || echo interrupted
        step; packages
        """;

    assertThat(run(script, "chrony"))
        .isEqualTo("interrupted\nbase-files 12.4 chrony 4 postgresql-15 15\n");
  }

  @Test
  void removesNoPackageWhoseDependencyIsUnavailable() throws IOException {
    String script =
        """
        build foreign 1 'Depends: unavailable'; dpkg --unpack "$deb" > /dev/null; apt-get -qq update
        step || dpkg-query --show --showformat='${Status}' foreign
        """;

    assertThat(run(script, "pacemaker"))
        .contains("Package unavailable is not installed")
        .endsWith("install ok unpacked");
  }

  private String run(String script, String wanted, String... options) throws IOException {
    String step =
        String.join(
            "\n",
            "progress() { :; }",
            AptCommands.PATIENTLY,
            AptCommands.REPAIR,
            AptCommands.installing(List.of(wanted), options));
    return root.run(
        Files.readString(Path.of("src/test/resources/operate/debian-12.sh"))
            + """
            sed -i 's/bookworm main/trixie main/' /etc/apt/sources.list
            echo 'Dpkg::Use-Pty "false";' >> /etc/apt/apt.conf
            step() { sh -eu -c %s > /tmp/log 2>&1 || ! cat /tmp/log; }
            """
                .formatted(Shell.quote(step))
            + script);
  }
}

package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real apt and dpkg, with a package that writes to its data directory as MariaDB does. */
final class StandbyUpgradeTest {
  private static final String STANDBY =
      """
      mkdir -p /etc/apt/apt.conf.d /etc/apt/preferences.d /var/lib/dpkg /var/log/apt /var/lib/mysql
      mkdir -p /var/cache/apt/archives/partial /var/lib/apt/lists/partial
      : > /var/lib/dpkg/status
      chattr +i /var/lib/mysql
      # upgrade POSTINST
      upgrade() {
        mkdir -p /tmp/db/DEBIAN
        printf 'Package: db\\nVersion: 2\\nArchitecture: all\\nMaintainer: test\\nDescription: test\\n' > /tmp/db/DEBIAN/control
        printf '#!/bin/sh -e\\n%s\\n' "$1" > /tmp/db/DEBIAN/postinst
        chmod 755 /tmp/db/DEBIAN /tmp/db/DEBIAN/postinst
        dpkg-deb --build /tmp/db > /dev/null
        status=0
        apt-get --yes --option Dpkg::Use-Pty=0 install /tmp/db.deb > /tmp/log 2>&1 || status=$?
        grep '^cairn:\\|^touch:' /tmp/log || true
        echo "apt-get: $status"
      }
      """;
  private static final String TOUCH = "upgrade 'touch /var/lib/mysql/debian.flag'\n";

  private final ScratchRoot root;
  private final Stack stack =
      Stack.of(
              """
              r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
              data: { type: ext4, over: r0, mount: /var/lib/mysql }
              db:   { type: service, over: data, unit: mariadb.service }
              """)
          .withDrbd(Map.of("r0", "n1"))
          .with(new FileSystemEngine())
          .with(new ServiceEngine());

  StandbyUpgradeTest(@TempDir Path directory) {
    root = new ScratchRoot(directory);
    stack.node("n2");
  }

  @Test
  void upgradeSucceedsAndTheMountPointStaysEmptyAndImmutable() {
    assertThat(run(TOUCH + "ls -A /var/lib/mysql; touch /var/lib/mysql/x"))
        .isEqualTo(
            """
            cairn: /var/lib/mysql is not mounted on this node; what the packages wrote there is discarded
            apt-get: 0
            touch: cannot touch '/var/lib/mysql/x': Operation not permitted
            exit 1""");
  }

  @Test
  void processesOutsideOfDpkgNeverSeeTheTemporaryFileSystem() {
    assertThat(
            run(
                "upgrade \"! grep /var/lib/mysql /proc/$$/mounts && grep /var/lib/mysql /proc/mounts\""))
        .isEqualTo("apt-get: 0\n");
  }

  @Test
  void onTheActiveNodeThePackageWritesToTheData() {
    assertThat(run("mount -t tmpfs data /var/lib/mysql\n" + TOUCH + "ls /var/lib/mysql"))
        .isEqualTo("apt-get: 0\ndebian.flag\n");
  }

  @Test
  void failureOfThePackageIsReported() {
    assertThat(run("upgrade 'exit 1'")).isEqualTo("apt-get: 100\n");
  }

  @Test
  void fileSystemThatIsUnmountedMeanwhileIsNotHeld() {
    assertThat(
            run(
                """
                mkdir /other; mount -t tmpfs other /other
                upgrade "nsenter --target $$ --mount --root --wd umount /other; ! grep /other /proc/mounts"
                """))
        .isEqualTo("apt-get: 0\n");
  }

  @Test
  void aptRunsDpkgDirectlyOnceTheLastServiceIsGone() {
    Service db = (Service) stack.layer("db");
    Step forget = new ServicePlanner(db, new NodeName("n2"), stack.context()).forget();
    String remove = forget.commands().getLast().toShell() + "\nls /etc/apt/apt.conf.d\n";
    assertThat(run(remove + "rm " + ServiceUnit.path(db) + "\n" + remove + "upgrade true"))
        .isEqualTo("50cairn\napt-get: 0\n");
  }

  /** Runs it on the standby, which has the files that the plan writes. */
  private String run(String script) {
    String files =
        new ServiceEngine()
            .plan(stack.context()).stream()
                .flatMap(step -> step.commands().stream())
                .filter(Command.Put.class::isInstance)
                .map(Command::toShell)
                .collect(Collectors.joining("\n", "", "\n"));
    return root.run(STANDBY + files + script);
  }
}

package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command of the drop-in, with this computer's MariaDB. */
final class MariadbGuardTest {
  @ParameterizedTest
  @CsvSource({
    "mariadb, 99.1.2-MariaDB, true",
    "mysql, 99.1.2-MariaDB, true",
    "mysql, $own.999-MariaDB, false",
    "mysql, 10.6.18-MariaDB, false",
    "mysql, damaged, false",
    "other, 99.1.2-MariaDB, false"
  })
  void refusesOnlyDataOfANewerMajorVersion(
      String file, String version, boolean isRefused, @TempDir Path directory) {
    assumeTrue(Files.exists(Path.of("/usr/sbin/mariadbd")));
    Stack stack =
        Stack.of(
            """
            r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
            data: { type: ext4, over: r0, mount: /srv/data }
            db:   { type: service, over: data, unit: mariadb }
            """);
    Service db = (Service) stack.layer("db");
    Cluster cluster = stack.context().cluster();

    String said =
        new ScratchRoot(directory)
            .run(
                String.join(
                    "\n",
                    Command.put(MariadbGuard.script(db, cluster).orElseThrow()).toShell(),
                    Command.put(ServiceUnit.file(db, cluster)).toShell(),
                    """
        mkdir -p '/srv/data/a b'
        printf '[mysqld]\\ndatadir=/old\\n[mariadb]\\ndatadir="/srv/data/a b"\\n' > /etc/my.cnf
        own=$(mariadbd --version | awk '{ print $3 }' | cut -d . -f 1,2)
        printf %s > '/srv/data/a b/%s_upgrade_info'
        $(sed -n 's/^ExecStartPre=+//p' %s)
        """
                        .formatted(version, file, ServiceUnit.path(db))));

    assertThat(said).matches(isRefused ? "(?s).*MariaDB 99.1 has upgraded the data.*exit 1" : "");
  }
}

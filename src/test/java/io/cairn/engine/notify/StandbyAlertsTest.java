package io.cairn.engine.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts about a standby that could not take over. */
final class StandbyAlertsTest {
  private static final String FILE =
      WatchedNode.MANUAL.replace(
          "backup:", "  db: { type: service, over: data, unit: db, packages: [db] }\nbackup:");

  @Test
  void aMaskedUnitIsReportedOnce(@TempDir Path directory) throws IOException {
    assertThat(
            new WatchedNode(directory, FILE, "db2")
                .run(
                    """
                install -D /etc/group /etc/systemd/system/db.service.d/cairn.conf
                echo '[ "$1" = show ] && echo Id=db.service && cat /state' > /usr/local/bin/systemctl
                standby; echo LoadState=masked > /state; pass 180
                grep -o 'db.service is masked.' /var/lib/cairn/notify/history | uniq
                echo LoadState=loaded > /state; pass 90
                """))
        .isEqualTo(
            """
            120 warning standby-broken: db2 could not take over r0 [cairn status]
            db.service is masked.
            210 ok standby-repaired: db2 can start the layers of r0 again []
            """);
  }

  @Test
  void onlyANewMajorVersionIsReported(@TempDir Path directory) throws IOException {
    assertThat(
            new WatchedNode(directory, FILE, "db2")
                .run(
                    """
                standby; tool dpkg-query '' 1; pass 5
                for version in 1.0 1.1 2.0 2.1; do echo $version; tool dpkg-query $version; boot 1000; pass 150; done
                """))
        .isEqualTo(
            """
            1.0
            1.1
            2.0
            120 warning service-changed: db has changed on db2 [cairn status]
            2.1
            """);
  }

  @Test
  void aLayerThatIsStoppedOnOnlyOneNodeIsReported(@TempDir Path directory) throws IOException {
    String file =
        WatchedNode.AUTOMATIC.replace(
            "backup:", "  db: { type: service, over: data, unit: db }\nbackup:");
    assertThat(
            new WatchedNode(directory, file, "db1")
                .run(
                    """
        active; members 5 'A,V,NMW db1 (local)' 'A,V,NMW db2'
        tool attrd_updater "host=\\"db2\\" value=\\"$(cksum < /dev/null | tr ' ' -)\\""
        pass 420; echo stopping
        mkdir -p /var/lib/cairn/state; echo 'stopped 1 root' > /var/lib/cairn/state/db
        pass 600
        """))
        .matches(
            "stopping\\n\\d+ warning standby-differs: the standby of db differs from db1 .*\\n");
  }
}

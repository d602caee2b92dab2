package io.cairn.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The warnings about backups and scheduled snapshots of a service over two DRBD resources. */
class SeveralResourcesWarningsTest {
  private static final String SCHEDULE = ", snapshots: { every: 1h, keep: 24 }";

  @Test
  void bothWarnOnlyIfTheyCoverAPartOfTheService() {
    assertThat(codes(SCHEDULE, "[data, wal]")).containsExactlyInAnyOrder("BACKUP-10", "SNAP-03");
    assertThat(codes(", backup: false", "[data, wal]")).isEmpty();
    assertThat(codes(SCHEDULE, "data")).isEmpty();
  }

  private static List<String> codes(String keys, String over) {
    String text =
        """
      cluster: database
      nodes:
        db1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
      backup: { to: "sftp:cairn@backup.example.com:/srv/cairn" }
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-data }
        r1:   { type: drbd, over: /dev/disk/by-id/virtio-wal }
        data: { type: btrfs, over: r0, mount: /srv/data%1$s }
        wal:  { type: btrfs, over: r1, mount: /srv/wal%1$s }
        db:   { type: service, over: %2$s, unit: db.service }
      """
            .formatted(keys, over);
    Cluster cluster =
        switch (ClusterFile.parse("cluster.yaml", text)) {
          case ParseResult.Parsed(var file) -> file.cluster();
          case ParseResult.Rejected(var problems) -> throw new AssertionError(problems.toString());
        };
    return AllEngines.build().all().stream()
        .flatMap(engine -> engine.check(cluster).stream())
        .map(Finding::code)
        .toList();
  }
}

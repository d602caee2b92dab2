package io.cairn.engine.notify;

import static io.cairn.engine.notify.WatchedNode.AUTOMATIC;
import static io.cairn.engine.notify.WatchedNode.MANUAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The events of resources that migrate, fall behind, or run on neither node. */
@Timeout(120)
@Tag("slow")
class ResourceAlertsTest {
  private final Path directory;

  ResourceAlertsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private String run(String file, String node, String scenario) throws IOException {
    return new WatchedNode(directory, file, node).run(scenario);
  }

  @Test
  void theLastActiveNodeReportsALostLinkAfterACleanShutdown() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db1",
                """
            tool ping ''; active; pass 10
            boot 280; alone Secondary; pass 70
            """))
        .isEqualTo(
            """
            60 critical replica-lost: r0 has lost its replica on db2 [cairn status]
            """);
  }

  @Test
  void theFirstNodeReportsAResourceThatPacemakerStartsNowhere() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db1",
                """
            drbd Connected Secondary/Secondary UpToDate/UpToDate; pass 620
            standby; pass 70
            """))
        .isEqualTo(
            """
            600 critical resource-stopped: r0 is active on neither db1 nor db2 [cairn status]
            675 ok resource-started: r0 is active again []
            """);
  }

  @Test
  void aFailingRouteIsReportedOnce() throws IOException {
    String file =
        WatchedNode.MANUAL.replace(
            "backup: {",
            "  ip: { type: vip, over: data, address: 192.0.2.77, route: { run: put, check: get } }\nbackup: {");
    assertThat(
            run(
                file,
                "db1",
                """
    tool systemctl ''; mkdir /run/cairn-route-ip
    echo failed > /run/cairn-route-ip/state; pass 160
    echo routed > /run/cairn-route-ip/state; pass 60
    """))
        .isEqualTo(
            """
    120 critical route-failed: the route of ip to db1 has failed [cairn status]
    210 ok route-recovered: the route of ip no longer fails on db1 []
    """);
  }

  @Test
  void theSecondNodeLeavesAStoppedPairToTheFirst() throws IOException {
    assertThat(
            run(AUTOMATIC, "db2", "drbd Connected Secondary/Secondary UpToDate/UpToDate; pass 610"))
        .isEmpty();
  }

  @Test
  void aStoppedPairIsReportedWithManualFailover() throws IOException {
    assertThat(run(MANUAL, "db1", "drbd Connected Secondary/Secondary UpToDate/UpToDate; pass 610"))
        .isEqualTo(
            "600 critical resource-stopped: r0 is active on neither db1 nor db2 [cairn status]\n");
  }

  @Test
  void theLastActiveNodeReportsAStopWhileItsPeerIsAway() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db2",
                "alone Primary; pass 100; alone Secondary; pass 200; alone Primary; pass 70"))
        .isEqualTo(
            """
            60 critical replica-lost: r0 has lost its replica on db1 [cairn status]
            280 critical resource-stopped: r0 has stopped on db2, and db1 is not connected [cairn status]
            355 ok resource-started: r0 is active again []
            """);
  }

  @Test
  void aResourceThatPacemakerRunsOnThePeerHasNotStopped() throws IOException {
    assertThat(run(AUTOMATIC, "db1", "tool crm_resource db2; pass 10; alone Secondary; pass 200"))
        .isEqualTo("70 critical replica-lost: r0 has lost its replica on db2 [cairn status]\n");
  }

  @Test
  void aLastingSuspensionIsReportedAfterALostReplica() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db1",
                "alone Primary; pass 100; alone Primary s---d-; pass 130; alone Primary; pass 70"))
        .isEqualTo(
            """
            60 critical replica-lost: r0 has lost its replica on db2 [cairn status]
            220 critical io-suspended: I/O of r0 is suspended on db1 [cairn status]
            285 ok io-resumed: I/O of r0 is no longer suspended on db1 []
            """);
  }

  @Test
  void aBanIsReportedOnlyWhileTheReplicasAreInSync() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db1",
                """
            mkdir -p /var/lib/pacemaker/cib; cd /var/lib/pacemaker/cib
            echo '<nvpair id="x" name="cairn-behind-r0" value="yes"/>' > cib.xml
            drbd SyncSource Primary/Secondary UpToDate/Inconsistent; pass 180
            active; pass 150
            : > cib.xml; pass 60
            """))
        .isEqualTo(
            """
            300 warning banned: r0 is banned from a node [cairn status]
            360 ok ban-lifted: r0 is no longer banned from a node []
            """);
  }

  @Test
  void aLiveMigrationIsAMoveOnceItHasEnded() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db2",
                """
            standby; pass 10
            cairn_begins 'cairn move r0 db2'; mkdir -p /run/cairn/migration/r0; touch /run/cairn/migration/r0/incoming
            drbd Connected Primary/Primary UpToDate/UpToDate; pass 20
            active; rm /run/cairn/migration/r0/incoming; cairn_ends; pass 10
            """))
        .isEqualTo(
            """
            30 info move: r0 was moved from db1 to db2 []
            """);
  }

  @Test
  void aCrashOfTheSourceOfALiveMigrationIsAFailover() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db2",
                """
            standby; pass 10
            cairn_begins 'cairn move r0 db2'; mkdir -p /run/cairn/migration/r0; touch /run/cairn/migration/r0/incoming
            drbd Connected Primary/Primary UpToDate/UpToDate; pass 10
            alone Primary; pass 10
            alone Secondary; rm /run/cairn/migration/r0/incoming; cairn_ends; pass 20
            alone Primary; pass 10
            """))
        .isEqualTo(
            """
            50 critical failover: r0 failed over from db1 to db2 [cairn status]
            """);
  }

  @Test
  void aSplitBrainIsReportedOnlyIfItOutlastsTheMigration() throws IOException {
    assertThat(
            run(
                MANUAL,
                "db1",
                """
            tool journalctl 'split brain of r0'; tool systemctl 'cairn-migration-r0.service loaded deactivating stop-post'
            drbd StandAlone Primary/Unknown UpToDate/DUnknown; pass 30
            active; pass 90
            drbd StandAlone Primary/Unknown UpToDate/DUnknown; pass 30
            tool systemctl ''; pass 10
            """))
        .isEqualTo(
            """
            150 critical split-brain: split brain of r0 [cairn resolve r0]
            """);
  }

  @Test
  void aPeerThatStaysBehindForHalfAnHourIsALostReplica() throws IOException {
    assertThat(
            run(
                MANUAL,
                "db1",
                """
            drbd Ahead Primary/Secondary UpToDate/Outdated; pass 100
            active; pass 70
            drbd Ahead Primary/Secondary UpToDate/Outdated; pass 900
            drbd SyncSource Primary/Secondary UpToDate/Inconsistent; pass 100
            drbd PausedSyncS Primary/Secondary UpToDate/Inconsistent; pass 930
            active; pass 70
            """))
        .isEqualTo(
            """
            2070 critical replica-lost: the replica of r0 on db2 is not catching up [cairn status]
            2155 ok replica-recovered: r0 is replicated again []
            """);
  }

  @Test
  void onlyACommandThatMovesResourcesMakesAMovePlanned() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db2",
                """
            for command in apply 'grow data +1G' 'snapshot data' 'upgrade db1' 'rejoin db2'; do
              standby; pass 5; cairn_begins "cairn $command"; active; pass 5; cairn_ends
            done
            """))
        .isEqualTo(
            """
            5 warning failover: r0 failed over from db1 to db2 [cairn status]
            15 warning failover: r0 failed over from db1 to db2 [cairn status]
            25 warning failover: r0 failed over from db1 to db2 [cairn status]
            35 info move: r0 was moved from db1 to db2 []
            45 info move: r0 was moved from db1 to db2 []
            """);
  }

  @Test
  void aDiskThatCompletesNothingIsReported() throws IOException {
    assertThat(run(MANUAL, "db1", "sed -i s/lo:0/lo:3/ /proc/drbd; pass 70; active; pass 90"))
        .isEqualTo(
            """
            60 critical disk-hung: the disk of r0 hangs on db1 [cairn status]
            120 ok disk-recovered: the disk of r0 no longer hangs on db1 []
            """);
  }

  @Test
  void aServiceIsReportedOnlyWhereItShouldRun() throws IOException {
    String file =
        MANUAL.replace("backup:", "  db: { type: service, over: data, unit: db.service }\nbackup:");
    assertThat(
            run(
                file,
                "db1",
                """
            install -D /dev/null /etc/systemd/system/db.service.d/cairn.conf; pass 150
            install -D /dev/null /var/lib/cairn/state/db; pass 210
            rm /var/lib/cairn/state/db; standby; pass 210
            """))
        .isEqualTo(
            """
            120 critical layer-failed: db has failed on db1 [cairn logs db]
            180 ok layer-recovered: db is no longer expected on db1 []
            """);
  }

  @Test
  void aFailedJobIsAWarning() throws IOException {
    String file =
        MANUAL.replace(
            "backup:", "  tidy: { type: timer, over: data, every: 5m, run: tidy }\nbackup:");
    assertThat(
            run(
                file,
                "db1",
                """
            install -D /dev/null /etc/systemd/system/cairn-timer-tidy.timer
            mkdir /usr/local/lib/cairn/timers; cd /usr/local/lib/cairn/timers
            echo 'echo active yes' > tidy.sh; pass 60
            echo 'echo failure the job was interrupted' >> tidy.sh; pass 120
            echo 'echo active yes' > tidy.sh; pass 90
            """))
        .isEqualTo(
            """
            60 warning job-failed: the job tidy has failed [cairn logs tidy]
            210 ok job-recovered: the job tidy works again []
            """);
  }

  @Test
  void aStandbyThatWouldNotTakeOverIsReportedOutsideMaintenance() throws IOException {
    assertThat(
            run(
                AUTOMATIC,
                "db1",
                """
            mkdir /dev/shm; tool cibadmin '<cib/>'
            result() {
              tool crm_simulate "$(printf '%s\\n' '<fencing_action target="db1" op="reboot"/>' '<revised_cluster_status>' \\
                '<node name="db2" id="2" standby="'$1'"/>' '<resource id="cairn-r0">' "${2-}" '</revised_cluster_status>')"
            }
            result true; pass 200
            result false; pass 250
            result false '<node name="db2" id="2"/>'; pass 60
            """))
        .isEqualTo(
            """
            420 warning failover-impossible: r0 would not fail over [cairn status]
            480 ok failover-possible: r0 can run on db2 again []
            """);
  }
}

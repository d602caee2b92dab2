package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.cli.PlanCasesTest;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.AdminState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Takeover;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailbackTest {
  private static final String LAYERS =
      """
      r0: { type: drbd, over: /dev/disk/by-id/virtio-data }
      r1: { type: drbd, over: /dev/disk/by-id/virtio-more, metadata: /dev/disk/by-id/virtio-meta }
      crypt: { type: luks, over: r0, unlock: tpm }
      data: { type: ext4, over: crypt, mount: /srv/data }
      db: { type: service, over: data, unit: postgresql, ready: 5432 }
      """;

  /**
   * The two exceptions compare a node with the cluster file, which only an unfinished apply leaves
   * different.
   */
  @Test
  void eachFindingThatPreventsATakeoverHasACheck() throws IOException {
    Set<Code> checked = EnumSet.of(Code.ADDRESS_ROUTE_MISSING, Code.COMPOSE_UNSUPPORTED);
    for (Cluster cluster :
        List.of(
            withFailback(),
            Stack.of(LAYERS).context().cluster(),
            PlanCasesTest.context(Path.of("src/test/resources/cases/plan/xen/new")).cluster())) {
      for (Layer layer : cluster.bottomUp()) {
        if (layer instanceof Drbd resource) {
          new Failback(new Members(cluster))
              .checks(resource, cluster.nodesOf(resource).getFirst(), AllEngines.build())
              .forEach(check -> checked.addAll(check.codes()));
        }
      }
    }

    assertThat(checked)
        .containsAll(
            Stream.of(Code.values())
                .filter(code -> code.takeover() == Takeover.PREVENTED)
                .toList());
  }

  @Test
  void theSurveyNamesTheStateOfEachLayerAndEachObstacle(@TempDir Path directory)
      throws IOException {
    String script =
        new Failback(new Members(withFailback()))
            .script(
                new NodeName("db1"),
                AllEngines.build(),
                PlanCasesTest.context(Path.of("src/test/resources/cases/plan/automatic/witness"))
                    .facts(new NodeName("db1"))
                    .orElseThrow())
            .orElseThrow()
            .text();

    assertThat(
            new ScratchRoot(directory)
                .run(
                    """
            mkdir -p /tools %1$s /var/lib/cairn/pacemaker
            echo 'stopped 1 root' > %1$sdb
            : > /var/lib/cairn/pacemaker/start-failed-r0
            echo 'echo "LISTEN 0 5 [::]:5432 [::]:* cgroup:/system.slice/other.service"
              echo "LISTEN 0 5 0.0.0.0:5432 *:* cgroup:/system.slice/postgresql@17-main.service"' > /tools/ss
            echo 'echo db1' > /tools/uname
            chmod +x /tools/*
            PATH=/tools:$PATH sh -c %2$s sh r0 /run/survey
            cut -d ' ' -f 2- /run/survey
            """
                        .formatted(AdminState.MARKERS, Shell.quote(script))))
        .isEqualTo(
            """
            STATE-04: r0 is enabled
            STATE-04: data is enabled
            STATE-04: ip is enabled
            STATE-04: db is stopped
            HA-17: the last start of r0 has failed on db1
            HA-09: the witness is not connected
            SERVICE-07, SERVICE-09: db starts as
            SERVICE-21: the data of postgresql.service is replicated
            SERVICE-11: another program listens on [::]:5432
            """);
  }

  private static Cluster withFailback() throws IOException {
    String text = Files.readString(Path.of("examples/ha.yaml")) + "failback: true\n";
    return ((ParseResult.Parsed) ClusterFile.parse("cluster.yaml", text)).file().cluster();
  }

  @ParameterizedTest
  @CsvSource({"no, true, 0", "withheld, false, 1", "yes, false, 0"})
  void aComparisonIsPendingUntilItsVerdict(String verdict, boolean isPending, int notes)
      throws IOException {
    Failback failback = new Failback(new Members(withFailback()));
    PacemakerFacts seen =
        new PacemakerFacts(
            Set.of(),
            Optional.empty(),
            CibElement.parse(
                """
        <pacemaker-result><resource id="cairn-r0"><node name="db2"/></resource><node name="db1">
        <attribute name="cairn-replica-r0" value="uptodate"/><attribute name="cairn-failback-r0" value="%s"/>
        </node></pacemaker-result>"""
                    .formatted(verdict)));

    assertThat(failback.pending(new NodeName("db1"), seen).isPresent()).isEqualTo(isPending);
    assertThat(failback.findings(seen)).hasSize(notes);
  }
}

package io.cairn.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.drill.AcknowledgedWrites;
import io.cairn.drill.AcknowledgedWrites.Answer;
import io.cairn.drill.Drill;
import io.cairn.drill.DrillResult;
import io.cairn.drill.Failure;
import io.cairn.drill.ServiceClient;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.view.drill.DrillHtml;
import io.cairn.view.drill.DrillJson;
import io.cairn.view.drill.DrillTable;
import io.cairn.view.drill.DrillText;
import io.cairn.view.terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One drill that passed and one that did not, as each kind of reader gets them. */
class DrillReportsTest {
  private static final NodeName DB1 = new NodeName("db1");
  private static final NodeName DB2 = new NodeName("db2");

  private static Cluster cluster() throws IOException {
    return switch (ClusterFile.parse(
        "database.yaml", Files.readString(Path.of("examples/database.yaml")))) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) ->
          throw new IllegalArgumentException(problems.toString());
    };
  }

  private static Answer answer(String record, NodeName from, double second) {
    return new Answer(record, from, Math.round(second * 1e9));
  }

  private static List<DrillResult> drills() throws IOException {
    Cluster cluster = cluster();
    Drbd resource = (Drbd) cluster.layer(new LayerName("r0"));
    LayerName data = new LayerName("data");
    DrillResult passed =
        new DrillResult(
            new Drill(cluster, Failure.POWER, DB1, List.of(resource)),
            Instant.parse("2026-03-01T08:30:00Z"),
            List.of(
                new DrillResult.Client(
                    new AcknowledgedWrites(
                        data, List.of(answer("1", DB1, 1), answer("2", DB1, 34.25))),
                    Optional.of(List.of("1", "2")))),
            List.of(
                new DrillResult.Service(
                    new ServiceClient(
                        new LayerName("db"),
                        IpAddress.parse("10.1.0.30").orElseThrow(),
                        new NodeName("client"),
                        "true"),
                    Optional.of(Duration.ofSeconds(31)))),
            List.of(
                new DrillResult.Phase("DRBD promoted", Duration.ofMillis(30_100)),
                new DrillResult.Phase("services started", Duration.ofMillis(33_200))),
            Optional.of(Duration.ofSeconds(43)));
    DrillResult failed =
        new DrillResult(
            new Drill(cluster, Failure.LINK, DB1, List.of(resource)),
            Instant.parse("2026-03-01T08:35:00Z"),
            List.of(
                new DrillResult.Client(
                    new AcknowledgedWrites(data, List.of(answer("1", DB1, 1), answer("2", DB2, 2))),
                    Optional.of(List.of("1")))),
            List.of(),
            List.of(),
            Optional.empty());
    return List.of(passed, failed);
  }

  @Test
  void forAPersonAtATerminal() throws IOException {
    Golden.check("view/drill.txt", DrillText.of(drills(), Screen.plain(100)));
  }

  @Test
  void forPrograms() throws IOException {
    Golden.check("view/drill.json", DrillJson.of(cluster().name(), true, drills()));
  }

  @Test
  void forSomebodyWhoWasNotThere() throws IOException {
    Golden.check("view/drill.html", DrillHtml.of(cluster().name(), drills()));
  }

  @Test
  void forAPublicIssue() throws IOException {
    assertThat(DrillTable.of(false, drills()).lines().skip(1))
        .containsExactly(
            "power\treal\tpassed\t2\t0\t33\t43", "link\treal\tFAILED\t2\t1\t1\tunknown");
  }
}

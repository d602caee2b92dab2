package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.AdoptCluster;
import io.cairn.app.session.AppContext;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.engine.fact.Observed;
import io.cairn.graph.Cluster;
import io.cairn.graph.Node;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.survey.Recording;
import io.cairn.survey.Surveyor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The health check of a pair that a shell script built, before and after the fixes that it gives.
 * With {@code -Dcairn.update=true} the surveys are recorded for {@code AdoptionCasesTest}.
 */
@Tag("lab")
@Tag("adopt")
class AdoptLabTest {
  private static final Path HAND_BUILT = Path.of("src/test/resources/hand-built");
  private static final List<String> NODES = List.of("alice", "bob");

  private final Program servers =
      new Program(Path.of("").toAbsolutePath(), HAND_BUILT.resolve("servers.yaml").toString());

  @Test
  void findsTheMistakesOfAHandBuiltPairAndChangesNothing(@TempDir Path directory) throws Exception {
    servers.cairn("lab", "down").exits(0);
    servers.cairn("lab", "up", "--no-apply").exits(0);
    stage("storage", NODES);
    stage("data", List.of("alice"));
    stage("pacemaker", NODES);
    stage("resources", List.of("alice"));
    stage("drift", List.of("bob"));

    Program adopted =
        new Program(Path.of("").toAbsolutePath(), directory.resolve("adopted.yaml").toString());
    String report =
        adopted
            .cairn("adopt", "--check", "--lab", "--name", "handbuilt", "alice", "bob")
            .exits(2)
            .text();
    record("mistakes");
    assertThat(codes(report))
        .containsExactlyInAnyOrder(
            "02", "03", "05", "06", "07", "09", "10", "11", "12", "14", "15", "16", "17", "18");

    stage("repair_node", NODES);
    stage("repair_cib", List.of("alice"));
    List<String> before = configurations();
    report = adopted.cairn("adopt", "--lab", "--name", "handbuilt", "alice", "bob").exits(0).text();
    record("repaired");
    assertThat(codes(report)).containsExactly("14");
    assertThat(adopted.cairn("apply", "--yes", "--lab").exits(1).text())
        .contains("DRBD-34", "nothing was changed");
    assertThat(configurations()).isEqualTo(before);
    servers.cairn("lab", "down").exits(0);
  }

  private void stage(String name, List<String> nodes) throws IOException {
    String script = "set -- " + name + "\n" + Files.readString(HAND_BUILT.resolve("pair.sh"));
    nodes.parallelStream().forEach(node -> servers.on(node, script).exits(0));
  }

  private List<String> configurations() {
    return NODES.stream()
        .map(
            node ->
                servers
                    .on(
                        node,
                        "find /etc /usr/local -type f -exec sha256sum {} + | sort | sha256sum; cibadmin --query --scope configuration | sha256sum")
                    .exits(0)
                    .text())
        .toList();
  }

  private static Set<String> codes(String report) {
    return Pattern.compile("ADOPT-(\\d+)")
        .matcher(report)
        .results()
        .map(code -> code.group(1))
        .collect(Collectors.toSet());
  }

  static void record(String name) throws IOException {
    if (!Boolean.getBoolean("cairn.update")) {
      return;
    }
    Path facts = Files.createDirectories(Path.of("src/test/resources/cases/adopt", name, "facts"));
    Cluster cluster =
        ((ParseResult.Parsed)
                ClusterFile.parse(
                    "servers.yaml", Files.readString(HAND_BUILT.resolve("servers.yaml"))))
            .file()
            .cluster();
    AppContext.Connector lab =
        AppContext.real(_ -> Optional.empty()).transport().in(AppContext.Place.LAB, cluster);
    for (Node node : cluster.nodes().values()) {
      try (Host host = lab.to(node, new NodeLock.Reading())) {
        Observed observed =
            new Surveyor(AdoptCluster.ENGINES, Clock.systemUTC()).survey(cluster, List.of(host));
        Files.writeString(
            facts.resolve(node.name() + ".txt"),
            Recording.text(observed.nodes().firstEntry().getValue()));
      }
    }
  }
}

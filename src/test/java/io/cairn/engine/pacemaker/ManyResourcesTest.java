package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The CIB of a cluster with twenty DRBD resources. */
final class ManyResourcesTest {
  @Test
  void theMonitorsTimeoutsGrowWithTheResources() throws IOException {
    String text = Files.readString(Path.of("scenarios/fixtures/twenty-services.yaml"));
    Cluster cluster =
        ((ParseResult.Parsed) ClusterFile.parse("twenty.yaml", text)).file().cluster();

    CibElement configuration =
        new Cib(new Members(cluster), OperationTimeouts.USUAL, OmittedResources.NONE)
            .configuration();

    assertThat(configuration.all("primitive"))
        .filteredOn(resource -> resource.attribute("provider").equals("cairn"))
        .flatMap(resource -> resource.all("op"))
        .filteredOn(operation -> operation.attribute("name").equals("monitor"))
        .hasSize(21)
        .allSatisfy(monitor -> assertThat(monitor.attribute("timeout")).isEqualTo("400s"));
  }
}

package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps for a service's files among those of all engines, on recorded nodes. */
class ServiceFilePlansTest {
  @ParameterizedTest
  @ValueSource(strings = {"gluster/new", "shared/done", "database/applied", "automatic/witness"})
  void secondNodeGetsItsFilesAfterTheFirst(String name) throws IOException {
    Plan plan = Planner.plan(withFiles(name)).plan();
    List<Step> writes =
        plan.steps().stream().filter(step -> step.id().contains("/files@")).toList();
    assertThat(writes).hasSizeGreaterThan(1);
    assertThat(plan.after(writes.get(1).id()))
        .anyMatch(id -> id.matches(".*/(files|prove)@" + writes.getFirst().node()));
  }

  private static Context withFiles(String name) throws IOException {
    Path folder = Path.of("src/test/resources/cases/plan", name);
    String text =
        Files.readString(folder.resolve("cluster.yaml"))
            .replace("type: service,", "type: service, files: { /etc/app.conf: { content: a } },");
    Context recorded = PlanCasesTest.context(folder);
    return Context.of(
        ((ParseResult.Parsed) ClusterFile.parse("cluster.yaml", text)).file().cluster(),
        recorded.observed(),
        recorded.engines());
  }
}

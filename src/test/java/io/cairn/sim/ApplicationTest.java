package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.app.ApplyCluster;
import io.cairn.app.ChangeMode;
import io.cairn.app.ClusterHistory;
import io.cairn.app.FailOver;
import io.cairn.app.InspectCluster;
import io.cairn.app.ResizeLayer;
import io.cairn.app.ScriptedOperator;
import io.cairn.app.file.ClusterSource;
import io.cairn.app.file.SelectedNames;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.AppContext;
import io.cairn.app.session.Invocation;
import io.cairn.contract.Engines;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The use cases as a second front end calls them: no command line, no terminal. */
final class ApplicationTest {
  private static final String FILE =
      """
      cluster: pair
      nodes:
        n1: { ssh: root@10.30.0.5, address: 10.30.254.5 }
        n2: { ssh: root@10.30.0.6, address: 10.30.254.6 }
      networks:
        replication: { subnet: 10.30.254.0/24, interface: eth1 }
        lan:         { subnet: 10.30.0.0/24, interface: eth0 }
      failover: manual
      layers:
        r0:   { type: drbd, over: /dev/disk/by-id/virtio-store, nodes: [n1, n2], prefer: n1 }
        vg:   { type: vg, over: r0 }
        lv:   { type: lv, over: vg, size: 60M }
        data: { type: ext4, over: lv, mount: /srv/data }
      """;

  private final ScriptedOperator operator = new ScriptedOperator();
  private final Path file;

  ApplicationTest(@TempDir Path directory) throws IOException {
    file = Files.writeString(directory.resolve("cluster.yaml"), FILE);
  }

  @Test
  void appliesGrowsAndFailsOver() throws IOException {
    try (Scenario scenario =
        new Scenario(1, Scenario.cluster(FILE), new Engines(Example.engines()))) {
      operator.willAnswer("yes");
      Result applied = call(scenario, use -> new ApplyCluster(use).run(SelectedNames.ALL));
      assertThat(applied).isEqualTo(Result.DONE);
      Status status = call(scenario, use -> new InspectCluster(use, SelectedNames.ALL).status());
      assertThat(Verdict.of(status).text()).isEqualTo("pair: healthy");

      Function<Invocation, Result> grow =
          use -> new ResizeLayer(use, "data", "100M", new ChangeMode.Real()).grow();
      operator.willAnswer("no");
      assertThat(call(scenario, grow)).isEqualTo(Result.FAILED);
      assertThat(file).hasContent(FILE);
      operator.willAnswer("yes");
      assertThat(call(scenario, grow)).isEqualTo(Result.DONE);
      assertThat(file).hasContent(FILE.replace("size: 60M", "size: 100M"));

      Files.writeString(file, FILE + "# from another checkout\n");
      Files.delete(file.resolveSibling("cluster.yaml.journal"));
      operator.willAnswer("no");
      assertThatThrownBy(() -> call(scenario, grow)).hasMessageContaining("not approved");
      assertThat(operator.lines().getLast()).contains("has not seen revision 2", "size: 100M");

      Function<Invocation, Result> failover =
          use -> new FailOver(use, "data", "n2", List.of(), List.of()).run();
      assertThatThrownBy(() -> call(scenario, failover)).isInstanceOf(UserException.class);
      scenario.world().switchOff(scenario.world().server("n1"));
      operator.willAnswer("yes");
      assertThat(call(scenario, failover)).isEqualTo(Result.DONE);
      assertThat(scenario.primary("r0")).contains("n2");
      assertThat(operator.lines()).contains("When n1 is repaired: cairn rejoin n1");
      assertThat(operator.lines()).anyMatch(line -> line.contains("has used your file"));
      assertThat(call(scenario, ClusterHistory::read).entries())
          .extracting(entry -> entry.command() + ": " + entry.state().word())
          .containsExactly(
              "cairn apply: complete",
              "cairn grow data 100M: complete",
              "cairn failover data n2: complete");
    }
  }

  private <T> T call(Scenario scenario, Function<Invocation, T> useCase) {
    return scenario.withApplication(
        context ->
            useCase.apply(
                new Invocation(
                    context,
                    operator.frontend(),
                    new ClusterSource(file, operator),
                    AppContext.Place.SERVERS,
                    /* yes= */ false)));
  }
}

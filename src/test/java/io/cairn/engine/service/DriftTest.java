package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.view.status.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warnings of status about nodes that differ, from the real probe in a scratch system. */
final class DriftTest {
  private static final String BOTH =
      "mkdir -p /etc/mysql/conf.d; cd /etc/mysql; echo a > my.cnf; echo a > 'b c.cnf'; ln -s my.cnf link\n";

  private final Path directory;

  private final Stack stack =
      Stack.of(
              """
              r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
              data: { type: ext4, over: r0, mount: /srv/cairn-test }
              db:   { type: service, over: data, unit: mariadb, packages: [mariadb-server], node-specific: [/etc/*/conf.d] }
              """)
          .withDrbd(Map.of("r0", "n2"))
          .with(new FileSystemEngine())
          .with(new ServiceEngine());

  DriftTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private Stack.NodeFactsBuilder node(String name, String changes) {
    Service db = (Service) stack.layer("db");
    Step put =
        Step.node("test", "put", new NodeName(name))
            .runs(Command.put(ServiceUnit.file(db, stack.context().cluster())))
            .build();
    String reply = new ScratchRoot(directory).run(BOTH + changes + "\n" + Drift.probe(db));
    stack.node(name).filesOf(List.of(put), name);
    return stack
        .node(name)
        .installed("mariadb-server", "1:10.11")
        .reply("service:db", (name.equals("n2") ? "unit active\n" : "unit inactive\n") + reply);
  }

  /** The warnings, none of which may affect the health. */
  private List<String> warnings() {
    List<LayerState> states = new ServiceEngine().states(stack.context());
    assertThat(states).extracting(LayerState::health).containsOnly(Health.OK);
    return states.stream()
        .flatMap(state -> state.findings().stream())
        .map(finding -> finding.code() + " " + finding.seen())
        .toList();
  }

  @Test
  void ignoresBackupsNodeSpecificFilesAndOtherPackages() {
    node("n1", "echo 1 > conf.d/id.cnf; touch my.cnf.dpkg-old my.cnf~").installed("vim", "9");
    node("n2", "echo 2 > conf.d/id.cnf");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void namesTheFilesThatDifferFromThoseOfTheActiveNode() {
    node("n1", "echo b > 'b c.cnf'; ln -sf other link");
    node("n2", "touch new.cnf");
    assertThat(warnings())
        .containsExactly(
            "SERVICE-06 /etc/mysql/b c.cnf differs from that on n2; /etc/mysql/link differs from that on n2;"
                + " /etc/mysql/new.cnf is missing on n1");
  }

  @Test
  void comparesRelatedPackagesToo() {
    node("n1", ":").installed("mariadb-server-core", "2");
    node("n2", ":").installed("mariadb-server-core", "1").installed("mariadb-plugin-s3", "1");
    assertThat(warnings())
        .containsExactly(
            "SERVICE-05 mariadb-plugin-s3 is missing here and 1 on n2; mariadb-server-core is 2 here and 1 on n2");
  }

  @Test
  void anOlderMajorVersionDegradesTheStandbyButNotAnUpgrade() {
    node("n1", ":").installed("mariadb-server", "1:10.6.18-1");
    node("n2", ":").installed("mariadb-server", "1:10.11.6-0+deb12u1");
    Context context = stack.context();
    ServiceEngine engine = new ServiceEngine();
    Status status =
        new Status(
            context.cluster(), context.observed(), engine.states(context), List.of(), List.of());

    assertThat(status.layers())
        .extracting(LayerState::health)
        .containsExactly(Health.DEGRADED, Health.OK);
    assertThat(status.duringUpgrade().layers())
        .extracting(LayerState::health)
        .containsOnly(Health.OK);
    assertThat(engine.startObstacle(stack.layer("db"), new NodeName("n1"), context))
        .map(Finding::code)
        .hasValue("SERVICE-09");
  }

  @Test
  void anOlderPatchLevelIsOnlyAWarning() {
    node("n1", ":").installed("mariadb-server", "1:10.11.4-1");
    node("n2", ":").installed("mariadb-server", "1:10.11.6-1");

    assertThat(warnings()).singleElement().asString().startsWith("SERVICE-05");
  }

  @Test
  void aNewerMariadbDegradesTheStandbyButAcceptsAMove() {
    node("n1", ":").installed("mariadb-server", "1:11.8.3-0+deb13u1");
    node("n2", ":").installed("mariadb-server", "1:10.11.6-0+deb12u1");
    Context context = stack.context();
    ServiceEngine engine = new ServiceEngine();
    LayerState standby = engine.states(context).getFirst();

    assertThat(standby.health()).isEqualTo(Health.DEGRADED);
    assertThat(standby.findings()).extracting(Finding::code).contains("SERVICE-10");
    assertThat(engine.startObstacle(stack.layer("db"), new NodeName("n1"), context)).isEmpty();
  }
}

package io.cairn.engine.export;

import static io.cairn.engine.export.FileServer.DOCS;
import static io.cairn.engine.export.FileServer.HOME;
import static io.cairn.engine.export.FileServer.LUN;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExportPlanTest {
  private static final String EXPORTS = "/etc/exports.d/cairn.exports";
  private static final String WORK =
      "work: { type: nfs, over: [data, ip], clients: [10.1.0.7, \"fd00::/64\"], options: [ro] }\n";

  private static List<Health> health(FileServer server) {
    return states(server).stream().map(LayerState::health).toList();
  }

  private static List<LayerState> states(FileServer server) {
    return new ExportEngine().states(server.stack().context());
  }

  @Test
  void anAppliedServerNeedsNoStep() {
    FileServer server = FileServer.of(HOME + WORK).running(HOME + WORK);

    assertThat(server.plan()).isEmpty();
    assertThat(health(server)).containsOnly(Health.OK);
  }

  @Test
  void aFurtherExportIsLoadedWithoutARestart() {
    List<Step> steps = FileServer.of(HOME + WORK).running(HOME).plan();

    assertThat(Stack.ids(steps))
        .containsExactly("home/configure@n1", "home/reload@n1", "home/configure@n2");
    assertThat(FileServer.written(steps, EXPORTS))
        .containsPattern("/srv/data/work 10.1.0.7/32\\(rw,sync,[^ ]*,ro\\) fd00:[0:]*/64\\(");
  }

  @Test
  void anInterruptedReloadIsRepeated() {
    FileServer server =
        FileServer.of(HOME).running(HOME).replies("n1", "unit active", "ours yes", "stale yes");

    assertThat(Stack.ids(server.plan())).containsExactly("home/reload@n1");
    assertThat(health(server)).containsExactly(Health.DEGRADED, Health.OK);
  }

  @Test
  void aServerThatItsPackageStartedDoesNotCount() {
    FileServer server = FileServer.of(HOME).running(HOME).replies("n1", "unit active");

    assertThat(Stack.ids(server.plan())).containsExactly("home/configure@n1", "home/start@n1");
    assertThat(health(server)).containsExactly(Health.FAILED, Health.OK);
  }

  @Test
  void aServerWithoutAnAnswerHasFailed() {
    FileServer server =
        FileServer.of(HOME).running(HOME).replies("n1", "unit active", "ours yes", "silent yes");

    assertThat(health(server)).containsExactly(Health.FAILED, Health.OK);
  }

  @Test
  void aShareThatRefusesWritesOrWasNotTestedIsDegraded() {
    for (String line : List.of("denied docs accounting cannot write", "untested yes")) {
      FileServer server =
          FileServer.of(DOCS)
              .running(DOCS)
              .replies("n1", "unit active", "ours yes", "secret accounting 1", line)
              .replies("n2", "unit inactive", "secret accounting 1");

      assertThat(health(server)).containsExactly(Health.DEGRADED, Health.OK);
    }
  }

  @Test
  void theAdministratorsExportsAreRefused() {
    FileServer server = FileServer.of(HOME).replies("n2", "unit active", "foreign /srv/old");

    assertThat(new ExportEngine().check(server.stack().context()))
        .extracting(Finding::code)
        .containsExactly("EXPORT-01");
  }

  @Test
  void theNewestPasswordIsCopiedAndLoaded() {
    FileServer server =
        FileServer.of(DOCS)
            .running(DOCS)
            .replies("n1", "unit active", "ours yes", "secret accounting 100")
            .replies("n2", "unit inactive", "secret accounting 200");

    assertThat(Stack.ids(server.plan()))
        .containsExactly("docs/secret-accounting@n1", "docs/reload@n1");
    assertThat(health(server)).containsExactly(Health.DEGRADED, Health.OK);
    assertThat(ExportLogin.withoutSecret(server.stack().context())).isEmpty();
  }

  @Test
  void aLoginWithoutASecretIsNotHealthy() {
    FileServer server = FileServer.of(DOCS + LUN).running(DOCS + LUN);

    assertThat(health(server)).containsOnly(Health.DEGRADED);
    assertThat(ExportLogin.withoutSecret(server.stack().context()))
        .extracting(ExportLogin::command)
        .containsExactly("cairn password docs accounting", "cairn password lun0 a");
  }

  @Test
  void destroyDoesNotBringBackAnExportThatIsGone() {
    String more = WORK.replace("work", "more");
    Stack stack = FileServer.of(HOME + WORK + more).running(WORK + more).stack().destroying("work");

    assertThat(
            FileServer.written(
                new ExportEngine().destroy(stack.layer("work"), stack.context()), EXPORTS))
        .contains("/srv/data/more")
        .doesNotContain("/srv/data/home", "/srv/data/work");
  }

  @Test
  void aLunIsNotRestoredUnderItsInitiator() {
    Stack stack =
        FileServer.of(LUN).running(LUN).replies("n1", "unit active", "session lun0 iqn.a").stack();

    assertThat(stack.context().restoreObstacle(stack.layer("lun0")))
        .hasValueSatisfying(why -> assertThat(why).startsWith("iqn.a is logged in to lun0"));
  }

  @Test
  void filesAreNotSwappedUnderAnNfsClient() {
    FileServer server = FileServer.of(HOME).running(HOME);
    assertThat(server.stack().context().swapObstacle(server.stack().layer("home"))).isEmpty();

    Stack stack = server.replies("n1", "unit active", "client 10.1.0.7").stack();
    assertThat(stack.context().swapObstacle(stack.layer("home")))
        .hasValueSatisfying(why -> assertThat(why).startsWith("10.1.0.7 is connected"));
  }

  @Test
  void aServerWhoseLastExportLeftTheFileIsRemoved() {
    FileServer server = FileServer.of(HOME).running(HOME);
    server
        .stack()
        .node("n1")
        .file(
            "/etc/systemd/system/cairn-r0.target",
            "Wants=nfs-server.service\nWants=smbd.service\n");

    assertThat(Stack.ids(server.plan())).containsExactly("exports/remove-smbd.service@n1");
  }

  @Test
  void nfsBesideOtherClientsDataGetsANote() {
    assertThat(new ExportEngine().check(FileServer.of(HOME + DOCS).stack().context().cluster()))
        .extracting(Finding::code)
        .containsExactly("EXPORT-04", "EXPORT-07");
    assertThat(new ExportEngine().check(FileServer.of(HOME + LUN).stack().context().cluster()))
        .isEmpty();
  }

  @Test
  void exportsOfOneServerHaveOneHealthCheck() {
    Stack stack = FileServer.of(HOME + WORK).stack();

    assertThat(
            Stream.of("home", "work")
                .map(stack::layer)
                .flatMap(
                    layer ->
                        new ExportEngine()
                                .healthCheck(layer, new NodeName("n1"), stack.context().cluster())
                                .stream()))
        .hasSize(1);
  }

  @Test
  void anotherVolumeIsRefusedUnderASessionAndDisruptiveOtherwise() {
    String other = "other: { type: lv, over: store, size: 1G }\n";
    FileServer server = FileServer.of(other + LUN.replace("disk", "other")).running(LUN);

    assertThat(new ExportEngine().check(server.stack().context())).isEmpty();
    assertThat(server.plan().getFirst().effect()).isEqualTo(Effect.DISRUPTIVE);
    server.replies("n1", "unit active", "ours yes", "session lun0 iqn.a");
    assertThat(new ExportEngine().check(server.stack().context()))
        .extracting(Finding::code)
        .containsExactly("EXPORT-05");
  }

  @Test
  void aRenamedVolumeIsTheSameDisk() {
    String before = "a-1: { type: lv, over: store, size: 1G }\n" + LUN.replace("disk", "a-1");
    String after = before.replace("a-1", "b-22").replace("1G", "1G, was: a-1");

    assertThat(FileServer.of(after).running(before).plan())
        .extracting(Step::effect)
        .containsOnly(Effect.SAFE);
  }

  @Test
  void aRenamedExportIsDisruptiveUnlessItKeepsItsFsid() {
    String renamed = HOME.replace("home: {", "homes: { path: home,");
    Step step = FileServer.of(renamed).running(HOME).plan().getFirst();
    String kept = renamed.replace("{", step.why().replaceFirst(".*'(fsid: .*)'", "{ $1,"));

    assertThat(step.effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(FileServer.of(kept).running(HOME).plan())
        .extracting(Step::effect)
        .containsOnly(Effect.SAFE);
  }

  @Test
  void protocolAGetsAWarningAndAFailoverNamesTheInitiators() {
    Stack stack =
        Stack.of(
            """
        r0: { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1, protocol: A }
        store: { type: vg, over: r0 }
        disk: { type: lv, over: store, size: 1G }
        ip: { type: vip, over: r0, network: lan, address: 10.1.0.30/24 }
        """
                + LUN);
    Cluster cluster = stack.context().cluster();

    assertThat(new ExportEngine().check(cluster))
        .extracting(Finding::code)
        .containsExactly("EXPORT-06");
    assertThat(LostWrites.initiatorWarning((Drbd) stack.layer("r0"), cluster).orElseThrow())
        .contains("iqn.2026-01.com.example:a");
  }
}

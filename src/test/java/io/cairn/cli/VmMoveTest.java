package io.cairn.cli;

import static io.cairn.cli.AlteredCase.withLayer;
import static io.cairn.cli.AlteredCase.withReply;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Subject;
import io.cairn.engine.drbd.command.NodeScript;
import io.cairn.engine.machine.LiveMigration;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.VmMove;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The choice between a migration and a restart, on a recorded cluster. */
class VmMoveTest {
  private static final Path CASE = Path.of("src/test/resources/cases/plan/machine/applied");
  private static final String PROBE = "machine:run:web";
  private static final String DEFINITION = "file:/var/lib/cairn/machines/web/domain.xml";

  /** Its VM is defined as by an earlier version, so the plan has steps for the VM. */
  private final Context cluster;

  VmMoveTest() throws IOException {
    Context recorded = PlanCasesTest.context(CASE);
    for (String node : List.of("host1", "host2")) {
      recorded =
          withReply(
              recorded, node, "file:" + NodeScript.file().path(), _ -> NodeScript.file().text());
    }
    cluster = recorded;
  }

  private static Move.Feasibility move(Context context, Move.Mode mode) {
    return Move.plan(
        context, context.cluster().layer(new LayerName("web")), new NodeName("host2"), mode);
  }

  private static VmMove way(Context context) {
    assertThat(move(context, Move.Mode.LIVE)).isInstanceOf(Move.Feasibility.Possible.class);
    return ((Move.Feasibility.Possible) move(context, Move.Mode.LIVE)).vm().orElseThrow();
  }

  private static void assertRestarted(Context context, String obstacle) {
    assertThat(way(context))
        .isInstanceOfSatisfying(
            VmMove.Restart.class,
            restart ->
                assertThat(restart.obstacle())
                    .isEqualTo(obstacle + "; 'cairn apply' corrects that"));
  }

  @Test
  void pendingStepsOfTheNodesAndOfTheVmDoNotPreventAMigration() {
    Context context = withReply(cluster, "host2", "file:/etc/hosts", _ -> "");
    assertThat(Planner.plan(context).plan().steps())
        .anyMatch(step -> step.id().equals("web/register@host2"))
        .anyMatch(step -> !(step.subject() instanceof Subject.OfLayer));
    assertThat(way(context)).isInstanceOf(VmMove.Live.class);
  }

  @Test
  void anErrorAboutAnotherLayerDoesNotPreventAMigration() throws IOException {
    Context context =
        withLayer(
            cluster,
            CASE,
            "other: { type: ext4, over: /dev/disk/by-id/virtio-gone, mount: /srv/o }");
    assertThat(Planner.plan(context).isRefused()).isTrue();
    assertThat(way(context)).isInstanceOf(VmMove.Live.class);
  }

  @Test
  void theScriptsOfFormat3AllowAMigration() throws IOException {
    Path scripts = Path.of("src/test/resources/failover/format-3");
    String script = Files.readString(scripts.resolve("drbd.sh.txt"));
    assertThat(way(withReply(cluster, "host2", "file:" + NodeScript.file().path(), _ -> script)))
        .isInstanceOf(VmMove.Live.class);
    assertThat(Files.readString(scripts.resolve("fence-peer.sh.txt")))
        .matches(FencePeer::knowsMigrations);
  }

  @Test
  void anOutdatedDrbdScriptPreventsAMigration() {
    assertRestarted(
        withReply(cluster, "host2", "file:" + NodeScript.file().path(), _ -> "exit 0\n"),
        "/usr/local/lib/cairn/drbd.sh on host2 is not of this version of Cairn");
  }

  @Test
  void aFirewallWithoutThePortPreventsAMigration() {
    assertRestarted(
        withReply(
            cluster, "host2", "file:/var/lib/cairn/firewall/rules", _ -> "tcp dport 22 accept\n"),
        "the firewall of host2 does not allow TCP port 16516");
  }

  @Test
  void aMigrationDoesNotHideADueRestart() {
    assertRestarted(
        withReply(cluster, "host2", DEFINITION, xml -> xml.replace("<vcpu>1", "<vcpu>2")),
        "it is running with another definition than host2 has");
  }

  @Test
  void aMigrationDoesNotHideAGrownDisk() {
    assertRestarted(
        withReply(cluster, "host1", PROBE, said -> said.replaceFirst("size \\d+", "size 4096")),
        "it has not been notified that its disk has grown");
  }

  @Test
  void aTargetWithoutTheVmPreventsAMigration() {
    assertRestarted(withReply(cluster, "host2", PROBE, _ -> ""), "it is not defined on host2");
  }

  @Test
  void aVmThatCouldNotMigrateAfterAnApplyEitherIsRestarted() {
    Context outdated =
        withReply(cluster, "host2", "file:" + NodeScript.file().path(), _ -> "exit 0\n");
    assertThat(way(withReply(outdated, "host1", PROBE, said -> said + "processor yes\n")))
        .isInstanceOf(VmMove.Restart.class);
  }

  @Test
  void aVmThatIsStillBootingIsKnownToRun() {
    LiveMigration migration = ((VmMove.Live) way(cluster)).migration();
    assertThat(
            migration.runningOn(withReply(cluster, "host1", PROBE, said -> said + "unbooted 20\n")))
        .contains(new NodeName("host1"));
    assertThat(
            migration.runningOn(
                withReply(
                    cluster,
                    "host1",
                    PROBE,
                    said -> said.replace("state running", "state paused"))))
        .isEmpty();
  }
}

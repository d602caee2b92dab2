package io.cairn.engine.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Health;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.graph.GlusterMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mount stays in the kernel's table when its FUSE client dies. */
final class DeadClientTest {
  private static final Path FILE =
      Path.of("src/test/resources/cases/plan/gluster/done/cluster.yaml");

  @Test
  void deadClientIsShownAndMountedAgain(@TempDir Path root) throws IOException {
    FakePrograms node = node(root, "/srv/www2");
    ClientMount mount = survey(node);
    assertThat(mount.states().getFirst().health()).isEqualTo(Health.FAILED);

    Step step = mount.steps().getLast();
    assertThat(step.effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(node.run(step)).isEmpty();
    assertThat(node.calls())
        .endsWith("umount --lazy -- /srv/www", "systemctl restart -- cairn-gluster-www.service");
  }

  @ParameterizedTest
  @CsvSource({"1, 1, OK", "0, 1, DEGRADED", "0, 0, FAILED", "'', '', FAILED"})
  void liveClientIsJudgedByItsConnectionsAndLeftAlone(
      String connected, String quorum, Health health, @TempDir Path root) throws IOException {
    FakePrograms node =
        node(root, "/srv/www").with("sh", "exec /bin/sh -c \"$2\" sh " + root + "$4");
    if (!connected.isEmpty()) {
      String graph = "srv/www/.meta/graphs/active/www-";
      node.write(graph + "client-0/private", "connected = 1\n");
      node.write(graph + "client-1/private", "connected = " + connected + "\n");
      node.write(graph + "replicate-0/private", "up = " + quorum + "\n");
    }
    ClientMount mount = survey(node);
    assertThat(mount.states().getFirst().health()).isEqualTo(health);
    assertThat(Stack.ids(mount.steps())).doesNotContain("www/mount@web1");
    assertThat(node.calls()).noneMatch(call -> call.startsWith("stat "));
  }

  @Test
  void readerThatCannotBeKilledIsNotWaitedFor(@TempDir Path root) throws IOException {
    FakePrograms node =
        node(root, "/srv/www")
            .with(
                "timeout",
                "[ $2 != cat ] || exec /usr/bin/timeout 0.2 cat; while echo; do sleep 1; done");
    assertThat(survey(node).states().getFirst().detail()).isEqualTo("/srv/www does not answer");
  }

  /** A node with one client process, for that mount point. */
  private static FakePrograms node(Path root, String served) throws IOException {
    FakePrograms node =
        new FakePrograms(root)
            .with("systemctl", "")
            .with("umount", "")
            .with("stat", "echo 'stat: Transport endpoint is not connected' >&2; exit 1");
    node.write("proc/7/comm", "glusterfs\n");
    node.write("proc/7/cmdline", "/usr/sbin/glusterfs\0--process-name\0fuse\0" + served + "\0");
    return node;
  }

  private static ClientMount survey(FakePrograms node) throws IOException {
    Stack stack = Stack.file(Files.readString(FILE));
    var layer = (GlusterMount) stack.layer("www");
    stack
        .node("web1")
        .mount("/srv/www", "web1:/www", "fuse.glusterfs", "rw")
        .reply("gluster:mount:www", node.run(ClientMount.probes(layer), "gluster:mount:www"));
    return new ClientMount(layer, stack.context());
  }
}

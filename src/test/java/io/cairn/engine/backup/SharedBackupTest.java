package io.cairn.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.Problem;
import io.cairn.contract.NodeState;
import io.cairn.contract.Stack;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.gluster.GlusterEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.InPlaceRestore;
import java.util.List;
import org.junit.jupiter.api.Test;

/** File systems that several nodes have mounted. */
final class SharedBackupTest {
  private static final String GLUSTER =
      """
      cluster: c
      nodes:
        g1: { ssh: root@10.1.0.3 }
        g2: { ssh: root@10.1.0.4 }
        w1: { ssh: root@10.1.0.5 }
        w2: { ssh: root@10.1.0.6 }
      layers:
        brick: { type: xfs, over: /dev/vdb, nodes: [g1, g2], mount: /srv/brick }
        www: { type: gluster, over: brick, replica: 1, mount: /srv/www, clients: [w1, w2] }
        web: { type: service, over: www, unit: nginx.service }
      backup: { to: /mnt/backup }
      """;

  private static final String GFS2 =
      """
      cluster: c
      nodes:
        w1: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { ipmi: 10.1.9.5, user: cairn } }
        w2: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: cairn } }
      networks: { replication: { subnet: 10.0.254.0/30, interface: eth1 } }
      layers:
        vg: { type: vg, over: /dev/vdb }
        lv: { type: lv, over: vg, size: 1G }
        r0: { type: drbd, over: lv, primaries: 2 }
        www: { type: gfs2, over: r0, mount: /srv/www }
      failover: automatic
      backup: { to: /mnt/backup }
      """;

  @Test
  void itIsBackedUpAndCheckSaysThatThereIsNoSnapshot() {
    for (String file : List.of(GLUSTER, GFS2)) {
      Cluster cluster = stack(file).context().cluster();
      assertThat(saved(file)).containsExactly("www");
      // a finding of an engine would change the exit code
      assertThat(new BackupEngine().check(cluster)).isEmpty();
      assertThat(((ParseResult.Parsed) ClusterFile.parse("c.yaml", file)).file().warnings())
          .extracting(problem -> problem.code().id(), Problem::severity)
          .contains(tuple("FILE-107", Finding.Severity.NOTE));
    }
  }

  @Test
  void itIsLeftOutWhereTheFileSaysSoOrItHoldsTheRepository() {
    assertThat(saved(GLUSTER.replace("replica: 1", "replica: 1, backup: false"))).isEmpty();
    assertThat(saved(GFS2.replace("/srv/www", "/srv/www, backup: false"))).isEmpty();
    assertThat(saved(GLUSTER.replace("/mnt/backup", "/srv/www/backup"))).isEmpty();
  }

  @Test
  void theFirstNodeThatHasItMountedMakesTheBackup() {
    assertThat(run(mountedOn("w1", "w2"))).containsExactly("www/run-backup@w1");
    assertThat(run(mountedOn("w2"))).containsExactly("www/run-backup@w2");
    assertThat(run(mountedOn())).as("a step that fails, not none").hasSize(1);
  }

  @Test
  void laterNodesWaitForTheFirst() {
    var context = mountedOn("w1", "w2").context();
    assertThat(
            new BackupOverrides(context, context.cluster().backup().orElseThrow())
                .of(new NodeName("w2")))
        .isEqualTo(
            """
            about() {
              case $1 in
                www)
                  shared=yes
                  delay=90
                  ;;
              esac
            }
            """);
  }

  @Test
  void itIsRestoredOnceWhileItsServicesAreStoppedOnAllNodes() {
    Stack stack = mountedOn("w1", "w2");
    var feasibility =
        (InPlaceRestore.Feasibility.Possible)
            InPlaceRestore.of(stack.layer("www"), "latest", stack.context(), List::of);
    assertThat(ids(feasibility.whole().steps()))
        .containsExactly(
            "www/fetch-backup@w1",
            "web/stop@w2",
            "web/stop@w1",
            "www/put-back@w1",
            "web/start@w1",
            "web/start@w2");
  }

  @Test
  void itIsNotRestoredUnderAServiceThatCannotBeStopped() {
    Stack stack = mountedOn("w2");
    assertThat(InPlaceRestore.of(stack.layer("www"), "latest", stack.context(), List::of))
        .isInstanceOf(InPlaceRestore.Feasibility.Refused.class)
        .asString()
        .contains("w1 does not answer");
  }

  @Test
  void statusHasTheLastBackupOfAnyNodeAndWarnsOnce() {
    Stack stack = mountedOn("w1", "w2");
    stack.node("w1").reply(BackupFacts.NAME, "now 900000");
    stack.node("w2").reply(BackupFacts.NAME, "now 900000\nlast:www 60");
    assertThat(new BackupEngine().nodeStates(stack.context()))
        .extracting(NodeState::detail, state -> state.findings().size())
        .containsExactly(
            tuple("www 1970-01-01T00:01:00Z without a snapshot", 1),
            tuple("www 1970-01-01T00:01:00Z without a snapshot", 0));
  }

  private static List<String> run(Stack stack) {
    return ids(BackupOperations.run(List.of(stack.layer("www")), stack.context()));
  }

  private static List<String> ids(List<Step> steps) {
    return steps.stream().map(Step::id).toList();
  }

  private static List<String> saved(String file) {
    Cluster cluster = stack(file).context().cluster();
    return BackupOperations.all(cluster, cluster.backup().orElseThrow()).stream()
        .map(Layer::name)
        .map(Object::toString)
        .toList();
  }

  /** The other nodes do not answer. */
  private static Stack mountedOn(String... nodes) {
    Stack stack = stack(GLUSTER);
    String script = ((ManagedFile.Content.Whole) BackupScript.file().content()).text();
    for (String node : nodes) {
      stack
          .node(node)
          .mount("/srv/www", "g1:/www", "fuse.glusterfs", "rw")
          .file(BackupScript.PATH, script);
    }
    return stack;
  }

  private static Stack stack(String file) {
    return Stack.file(file)
        .with(new FileSystemEngine())
        .with(new GlusterEngine())
        .with(new ServiceEngine());
  }
}

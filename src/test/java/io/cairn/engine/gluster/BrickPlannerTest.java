package io.cairn.engine.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrickPlannerTest {
  private static final String FILE =
      """
      cluster: files
      nodes: { g1: { ssh: root@10.1.0.11 }, g2: { ssh: root@10.1.0.12 } }
      layers:
        brick: { type: xfs, over: /dev/disk/by-id/virtio-brick, mount: /srv/brick }
        www: { type: gluster, over: brick, replica: 1, mount: /srv/www }
      """;

  @ParameterizedTest
  @CsvSource({"2, completed, 3, ''", "2, failed, 3, exit 1", "30, completed, 30, exit 1"})
  void repeatsARefusedRebalanceQuery(
      int refusals, String status, int queries, String outcome, @TempDir Path root)
      throws IOException {
    FakePrograms node =
        new FakePrograms(root)
            .with("sleep", "")
            .with(
                "gluster",
                """
                [ "$1" = --xml ] || exit 0
                [ "$(grep -c -e --xml %s/calls)" -gt %d ] || exit 1
                echo '<aggregate>
                  <failures>0</failures>
                  <statusStr>%s</statusStr>
                </aggregate>'"""
                    .formatted(root, refusals, status));
    Stack stack = Stack.file(FILE);
    var planner =
        new BrickPlanner(
            (GlusterVolume) stack.layer("www-volume"),
            stack.context(),
            new NodeName("g1"),
            new VolumeFacts(List.of("layout 1", "brick g1:/srv/brick/www")));

    assertThat(node.run(planner.step().orElseThrow())).isEqualTo(outcome);
    assertThat(node.calls())
        .filteredOn("gluster --xml volume rebalance www status"::equals)
        .hasSize(queries);
  }
}

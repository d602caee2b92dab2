package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.plan.Selection;
import io.cairn.view.diagram.DiagramText;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusText;
import io.cairn.view.terminal.Screen;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fourteen layers on three nodes, on the screens that administrators have at night. */
class NarrowScreenTest {
  private static final Screen NARROW = Screen.plain(80);

  private static Context context(String scene) throws IOException {
    return PlanCasesTest.context(Path.of("src/test/resources/cases/plan").resolve(scene));
  }

  private static LiveState live(String scene) throws IOException {
    return LiveState.of(context(scene), Selection.ALL);
  }

  @Test
  void statusTellsOfPoolsAndCachesAllTheSame() throws IOException {
    Status status = Status.of(context("vps/with-snapshots"));
    Golden.check("view/status-80-columns.txt", StatusText.of(status, NARROW));
  }

  @Test
  void diagramIsReadable() throws IOException {
    LiveState live = live("vps/with-snapshots");
    Golden.check("view/diagram-80-columns.txt", DiagramText.of(live, NARROW));
    Golden.check(
        "view/diagram-80-columns-file.txt", DiagramText.of(live.status().cluster(), NARROW));
  }

  @Test
  void diagramListsWhatBranchesMoreThanTheScreenIsWide() throws IOException {
    Golden.check(
        "view/diagram-80-columns-branches.txt", DiagramText.of(live("anew/new-server"), NARROW));
  }

  @Test
  void nodesWithoutRoomStandBelowTheOthersBesideTheirPeers() {
    String text =
        """
        cluster: five
        nodes:
          alone: { ssh: root@10.1.0.3 }
          also: { ssh: root@10.1.0.4 }
          a1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
          a2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
          b1: { ssh: root@10.1.0.7, address: 10.0.254.5 }
          b2: { ssh: root@10.1.0.8, address: 10.0.254.6 }
        networks:
          replication: { subnet: 10.0.254.0/24, interface: eth1 }
        layers:
          own: { type: ext4, over: /dev/disk/by-id/virtio-a, nodes: [alone, also], mount: /srv/own }
          r0: { type: drbd, over: /dev/disk/by-id/virtio-a, nodes: [a1, a2], prefer: a1 }
          r1: { type: drbd, over: /dev/disk/by-id/virtio-a, nodes: [b1, b2], prefer: b1 }
        """;
    ParseResult parsed = ClusterFile.parse("five.yaml", text);
    assertThat(parsed).isInstanceOf(ParseResult.Parsed.class);
    Cluster cluster = ((ParseResult.Parsed) parsed).file().cluster();
    assertThat(DiagramText.of(cluster, NARROW).lines())
        .filteredOn(line -> line.matches("[a-z].*"))
        .containsExactly(
            "alone                                             also",
            "a1                                                a2",
            "b1                                                b2",
            "solid: active; dashed: standby");
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 60, 80, 100, 120, 160, 200})
  void nothingIsWiderThanTheScreen(int width) throws IOException {
    LiveState live = live("vps/with-snapshots");
    assertThat(DiagramText.of(live, Screen.plain(width)).lines())
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(width));
  }
}

package io.cairn.engine.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeRulesTest {
  private static final String ARBITER =
      "layout 1 x (2 + 1) = 3\nbrick g3:/srv/brick/www (arbiter)\n";

  private static Stack stack(String nodes, String more, String third) {
    Stack stack =
        Stack.file(
            """
            cluster: files
            nodes:
              g1: { ssh: root@10.1.0.11 }
              g2: { ssh: root@10.1.0.12 }
              g3: { ssh: root@10.1.0.13 }
              g4: { ssh: root@10.1.0.14 }
              web1: { ssh: root@web1.example.com }
            layers:
              brick: { type: xfs, over: /dev/disk/by-id/virtio-brick, nodes: [%s], mount: /srv/brick }
              www: { type: gluster, over: brick, replica: 3, mount: /srv/www, clients: [web1]%s }
            """
                .formatted(nodes, more));
    for (String node : List.of("g1", "g2", "g3")) {
      stack
          .node(node)
          .reply(
              "gluster:www",
              (node.equals("g2") ? "" : "filled\n")
                  + "status Started\nbrick g1:/srv/brick/www\nbrick g2:/srv/brick/www\n"
                  + third);
    }
    return stack;
  }

  private static GlusterVolume volume(Stack stack) {
    return (GlusterVolume) stack.layer("www-volume");
  }

  private static List<String> errors(Stack stack) {
    return new VolumeRules(volume(stack), stack.context())
        .errors().stream().map(Finding::seen).toList();
  }

  @Test
  void aRejectedPeerIsReportedThoughItsBrickRuns() {
    String seen =
        "brick g3:/srv/brick/www\nrunning\npeer g1 Connected\npeer g2 Connected\npeer g3 ";
    assertThat(codes(stack("g1, g2, g3", "", seen + "Connected\n"))).isEmpty();
    assertThat(codes(stack("g1, g2, g3", "", seen + "Unaccepted\n")))
        .containsExactly("GL-08", "GL-08");
  }

  private static List<String> codes(Stack stack) {
    return new VolumeRules(volume(stack), stack.context())
        .all().stream().map(finding -> finding.code().toString()).toList();
  }

  private static Stack withStorageNetwork(String key, String bricks) {
    Stack stack =
        Stack.file(
            """
            cluster: files
            nodes:
              g1: { ssh: root@10.1.0.11, address: 10.2.0.11 }
              g2: { ssh: root@10.1.0.12, address: 10.2.0.12 }
            networks:
              lan: { subnet: 10.1.0.0/24, interface: eth0 }
              san: { subnet: 10.2.0.0/24, interface: eth1 }
            layers:
              brick: { type: xfs, over: /dev/disk/by-id/virtio-brick, mount: /b }
              www: { type: gluster, over: brick, replica: 2, mount: /srv/www%s }
            """
                .formatted(key));
    List.of("g1", "g2").forEach(node -> stack.node(node).reply("gluster:www", bricks));
    return stack;
  }

  @Test
  void serversUseTheirNamesInTheStorageNetwork() {
    assertThat(
            Stack.text(
                new GlusterEngine().plan(withStorageNetwork(", network: san", "").context())))
        .contains("peer probe g2-san", "g1-san:/b/www g2-san:/b/www", "g1-san:/www");
    assertThat(
            Stack.text(
                new GlusterEngine().plan(withStorageNetwork(", network: lan", "").context())))
        .contains("g1:/b/www g2:/b/www");
  }

  @Test
  void aVolumeKeepsItsNetwork() {
    String onSan = "status Started\nbrick g1-san:/b/www\nbrick g2-san:/b/www\n";
    assertThat(errors(withStorageNetwork(", network: san", onSan))).isEmpty();
    for (Stack changed :
        List.of(
            withStorageNetwork("", onSan),
            withStorageNetwork(", network: san", "peer g2 Connected\n"),
            withStorageNetwork(", network: san", onSan.replace("-san", "")))) {
      assertThat(new VolumeRules(volume(changed), changed.context()).errors())
          .singleElement()
          .asString()
          .contains("keeps the network");
    }
  }

  @Test
  void anArbiterDoesNotCountAsThirdReplica() {
    assertThat(errors(stack("g1, g2, g3", "", ARBITER)))
        .containsExactly("two replicas of the data, and the arbiter g3:/srv/brick/www");
    assertThat(errors(stack("g1, g2, g3", ", arbiter: true", ARBITER))).isEmpty();
  }

  @Test
  void anArbiterIsAddedToTwoReplicasOnly() {
    assertThat(errors(stack("g1, g2, g3", ", arbiter: true", "layout 1 x 2 = 2\n"))).isEmpty();
    assertThat(
            errors(
                stack(
                    "g1, g2, g3",
                    ", arbiter: true",
                    "layout 1 x 3 = 3\nbrick g3:/srv/brick/www\n")))
        .containsExactly("no arbiter");
  }

  @Test
  void theArbiterHasNoDataWhereverTheFileListsIt() {
    Stack stack = stack("g3, g1, g2", ", arbiter: true", ARBITER);
    Bricks bricks = new Bricks(volume(stack), stack.context().cluster());
    assertThat(bricks.areElsewhere(new NodeName("g1"), stack.context())).isFalse();
    assertThat(bricks.areElsewhere(new NodeName("g2"), stack.context())).isTrue();
  }

  @Test
  void aClientWithoutAnAddressIsAllowedByName() {
    Stack stack = stack("g1, g2, g3", "", "");
    assertThat(new Bricks(volume(stack), stack.context().cluster()).allowed())
        .isEqualTo("127.0.0.1,10.1.0.11,10.1.0.12,10.1.0.13,web1.example.com");
  }

  @Test
  void aBrickIsOnlyReplacedWhileAnotherOneWithItsDataIsConnected(@TempDir Path directory)
      throws IOException {
    Stack stack = stack("g4, g2, g3", ", arbiter: true", ARBITER);
    NodeName g2 = new NodeName("g2");
    VolumeFacts seen = VolumeFacts.of(volume(stack), stack.context().facts(g2).orElseThrow());
    String guards =
        new BrickPlanner(volume(stack), stack.context(), g2, seen)
            .step().orElseThrow().guards().stream()
                .map(guard -> guard.test().toShell())
                .collect(Collectors.joining("\n"));
    String info =
        "printf 'Brick %%s:/srv/brick/www\\nStatus: %%s\\nNumber of entries: %%s\\n\\n' g1 Connected 0 g2 %s g3 Connected 0";
    FakePrograms node = new FakePrograms(directory);
    assertThat(node.with("gluster", info.formatted("Connected 0")).run(guards)).isEmpty();
    assertThat(
            node.with("gluster", info.formatted("'Transport endpoint is not connected' -"))
                .run(guards))
        .isEqualTo("exit 1");
  }

  @Test
  void warnsOfWritesThatOnlyAnUnreachableReplacedBrickMayHave() {
    String arbiter = ", arbiter: true";
    assertThat(codes(stack("g4, g2, g3", arbiter, ARBITER))).containsOnlyOnce("GL-09");
    assertThat(
            List.of(
                stack("g4, g2, g3", arbiter, ARBITER + "peer g1 Connected\n"),
                stack("g1, g2, g4", arbiter, ARBITER),
                stack("g4, g2, g3", "", "brick g3:/srv/brick/www\n")))
        .noneMatch(safe -> codes(safe).contains("GL-09"));
  }

  @Test
  void theLossOfAnUnreachableBricksWritesMustBeAccepted(@TempDir Path directory)
      throws IOException {
    FakePrograms node =
        new FakePrograms(directory)
            .with("gluster", "printf 'Brick g1:/srv/brick/www\\nNumber of entries: -\\n'");
    Stack stack = stack("g4, g2, g3", ", arbiter: true", ARBITER);
    assertThat(node.run(healGuard(stack))).contains("--accept-data-loss www").endsWith("exit 1");
    assertThat(severityOfLoss(stack)).containsExactly(Finding.Severity.ERROR);

    stack.destroying("www-volume");
    assertThat(node.run(healGuard(stack))).isEmpty();
    assertThat(severityOfLoss(stack)).containsExactly(Finding.Severity.WARNING);

    assertThat(node.run(healGuard(stack("g4, g2, g3", "", "brick g3:/srv/brick/www\n"))))
        .as("three replicas of the data")
        .isEmpty();
  }

  private static List<Finding.Severity> severityOfLoss(Stack stack) {
    return new VolumeRules(volume(stack), stack.context())
        .all().stream()
            .filter(finding -> finding.code().equals("GL-09"))
            .map(Finding::severity)
            .toList();
  }

  private static String healGuard(Stack stack) {
    NodeName g2 = new NodeName("g2");
    VolumeFacts seen = VolumeFacts.of(volume(stack), stack.context().facts(g2).orElseThrow());
    return new BrickPlanner(volume(stack), stack.context(), g2, seen)
        .step()
        .orElseThrow()
        .guards()
        .getFirst()
        .test()
        .toShell();
  }
}

package io.cairn.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.step.Step;
import io.cairn.drill.AcknowledgedWrites.Answer;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DrillTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");

  private static Cluster cluster(String failover) {
    return cluster(failover, "");
  }

  private static Cluster cluster(String failover, String resourceKeys) {
    String text =
        """
        cluster: test
        nodes:
          n1: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { ipmi: 10.1.9.5, user: cairn } }
          n2: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: cairn } }
        networks:
          replication: { subnet: 10.0.254.0/30, interface: eth1 }
          lan: { subnet: 10.1.0.0/24, interface: eth0 }
        layers:
          r0:   { type: drbd, over: /dev/disk/by-id/virtio-data%s }
          data: { type: ext4, over: r0, mount: /srv/data }
        failover: %s
        """
            .formatted(resourceKeys, failover);
    return parse(text);
  }

  private static Cluster parse(String text) {
    return switch (ClusterFile.parse("test.yaml", text)) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) ->
          throw new IllegalArgumentException(problems.toString());
    };
  }

  private static Drill drill(String failover, Failure failure) {
    Cluster cluster = cluster(failover);
    Drbd resource = (Drbd) cluster.layer(new LayerName("r0"));
    return new Drill(cluster, failure, N1, List.of(resource));
  }

  private static List<String> scripts(Failure failure) {
    return drill("automatic", failure).steps().stream()
        .map(Step::commands)
        .map(commands -> commands.getFirst().toShell())
        .toList();
  }

  @Test
  void aDiskWithExternalMetadataIsAttachedThroughItsCheck() {
    Cluster cluster = cluster("manual", ", metadata: /dev/disk/by-id/virtio-meta");
    Drbd resource = (Drbd) cluster.layer(new LayerName("r0"));
    Step step = new Drill(cluster, Failure.DISK, N1, List.of(resource)).steps().getFirst();

    assertThat(step.commands().getFirst().toShell())
        .endsWith("; systemctl reload-or-restart cairn-drbd-r0.service'");
    assertThat(scripts(Failure.DISK).getFirst()).endsWith("; drbdadm attach r0'");
  }

  @Test
  void whatNeedsABoardIsNotTriedWithoutOne() {
    assertThat(
            Arrays.stream(Failure.values())
                .filter(failure -> drill("manual", failure).impossible().isEmpty()))
        .containsExactly(Failure.POWER, Failure.LINK, Failure.LAN, Failure.LINKS, Failure.DISK);
  }

  @Test
  void nothingIsTriedWhereNothingIsInUse() {
    Drill idle = new Drill(cluster("automatic"), Failure.POWER, N1, List.of());
    assertThat(idle.impossible()).contains("nothing active on n1 has a replica on another node");
  }

  @Test
  void ofThreeNodesTheOneInUseMayLoseItsPowerWhenItIsCutOff() {
    Cluster three =
        parse(
            """
            cluster: test
            nodes:
              n1: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { ipmi: 10.1.9.5, user: cairn } }
              n2: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: cairn } }
              n3: { ssh: root@10.1.0.7, address: 10.0.254.3, fence: { ipmi: 10.1.9.7, user: cairn } }
            networks: { replication: { subnet: 10.0.254.0/29, interface: eth1 } }
            layers:
              r0: { type: drbd, over: /dev/disk/by-id/virtio-a, nodes: [n1, n2] }
              r1: { type: drbd, over: /dev/disk/by-id/virtio-b, nodes: [n2, n3] }
            failover: automatic
            """);
    List<Drbd> inUse = List.of((Drbd) three.layer(new LayerName("r0")));
    assertThat(new Drill(three, Failure.LINKS, N1, inUse).end()).isEqualTo(Drill.End.ANY_NODE);
    assertThat(drill("automatic", Failure.LINKS).end()).isEqualTo(Drill.End.SAME_NODE);
  }

  @Test
  void aCutLinkHealsByItself() {
    assertThat(scripts(Failure.LINK))
        .containsExactly(
            "systemd-run --quiet --collect sh -c 'ip route add blackhole 10.0.254.2; sleep 45;"
                + " ip route del blackhole 10.0.254.2'");
  }

  @Test
  void theOtherLinkIsCutByItself() {
    assertThat(scripts(Failure.LAN))
        .containsExactly(
            "systemd-run --quiet --collect sh -c 'ip route add blackhole 10.1.0.6; sleep 45;"
                + " ip route del blackhole 10.1.0.6'");
  }

  @Test
  void theOnlyLinkIsNotCutAsTheOtherOne() {
    Cluster one =
        parse(
            """
            cluster: test
            nodes:
              n1: { ssh: root@10.1.0.5, address: 10.1.0.5 }
              n2: { ssh: root@10.1.0.6, address: 10.1.0.6 }
            networks: { lan: { subnet: 10.1.0.0/24, interface: eth0 } }
            layers: { r0: { type: drbd, over: /dev/disk/by-id/virtio-a } }
            """);
    List<Drbd> inUse = List.of((Drbd) one.layer(new LayerName("r0")));
    assertThat(new Drill(one, Failure.LAN, N1, inUse).impossible()).isPresent();
  }

  private static AcknowledgedWrites answers(Answer... all) {
    return new AcknowledgedWrites(new LayerName("data"), List.of(all));
  }

  private static Answer answer(String record, NodeName from, int second) {
    return new Answer(record, from, Duration.ofSeconds(second).toNanos());
  }

  private static DrillResult drilled(Failure failure, AcknowledgedWrites answers, String... kept) {
    return new DrillResult(
        drill("automatic", failure),
        Instant.EPOCH,
        List.of(new DrillResult.Client(answers, Optional.of(List.of(kept)))),
        List.of(),
        List.of(),
        Optional.of(Duration.ofSeconds(90)));
  }

  @Test
  void passesWhereTheOtherNodeTookOverAndNothingIsLost() {
    AcknowledgedWrites answers =
        answers(answer("1", N1, 1), answer("2", N2, 28), answer("3", N2, 29));
    DrillResult drilled = drilled(Failure.POWER, answers, "1", "unanswered", "2", "3");
    assertThat(drilled.wrong()).isEmpty();
    assertThat(drilled.clients().getFirst().silence()).isEqualTo(Duration.ofSeconds(27));
  }

  @Test
  void tellsWhatWasLost() {
    AcknowledgedWrites answers =
        answers(answer("1", N1, 1), answer("2", N1, 2), answer("3", N2, 29));
    assertThat(drilled(Failure.POWER, answers, "1", "3").wrong())
        .containsExactly("Records that data had acknowledged, and that are gone: 1.");
  }

  @Test
  void afterTwoFailuresTheOtherNodeMayContinueOnlyWithEveryRecord() {
    AcknowledgedWrites answers =
        answers(answer("1", N1, 1), answer("alone", N1, 20), answer("3", N2, 150));
    assertThat(drilled(Failure.SECOND, answers, "1", "alone", "3").wrong()).isEmpty();
    assertThat(drilled(Failure.SECOND, answers, "1", "3").wrong())
        .containsExactly("Records that data had acknowledged, and that are gone: 1.");
  }

  @Test
  void tellsThatTwoNodesWereAtWork() {
    AcknowledgedWrites answers =
        answers(answer("1", N1, 1), answer("2", N2, 2), answer("3", N1, 3));
    assertThat(drilled(Failure.LINK, answers, "1", "2", "3").wrong())
        .containsExactly("data was active on different nodes in turns.");
  }

  @Test
  void tellsThatNobodyTookOver() {
    assertThat(drilled(Failure.POWER, answers(answer("1", N1, 1)), "1").wrong())
        .containsExactly("data ended on n1.");
  }
}

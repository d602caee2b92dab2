package io.cairn.engine.ups;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.Stack;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpsEngineTest {
  private static final String FILE =
      """
      cluster: one
      nodes:
        a: { ssh: root@10.1.0.5 }
        b: { ssh: root@10.1.0.6 }
        c: { ssh: root@10.1.0.7 }
      layers:
        data: { type: ext4, over: /dev/disk/by-id/virtio-data, mount: /srv/data, nodes: [a] }
      ups: { node: b, options: [ignorelb, override.battery.charge.low = 50] }
      """;

  @Test
  void theDriverGetsTheDefaultsAndTheOptions() {
    Cluster cluster = Stack.file(FILE).context().cluster();

    assertThat(new NutConfig(cluster.ups().orElseThrow(), new NodeName("b"), cluster).files())
        .filteredOn(file -> file.path().equals("/etc/nut/ups.conf"))
        .extracting(ManagedFile::text)
        .containsExactly(
            ManagedFile.HEADER
                + """
            maxretry = 3
            [cairn]
            driver = usbhid-ups
            port = auto
            ignorelb
            override.battery.charge.low = 50
            """);
  }

  @Test
  void aNodeWithoutLayersOrCableIsLeftAlone() {
    Stack stack = Stack.file(FILE);
    List.of("a", "b", "c").forEach(stack::node);

    assertThat(new UpsEngine().plan(stack.context()))
        .extracting(step -> step.node().text())
        .containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({
    "status OL CHRG, ''",
    "status OB DISCHRG, UPS-03",
    "status OL RB, UPS-03",
    "status WAIT, UPS-02",
    "'', UPS-02",
    "'status OL\ndown nut-monitor.service', UPS-02"
  })
  void onlyAWatchedUpsOnLinePowerIsHealthy(String reply, String code) {
    Stack stack = Stack.file(FILE);
    stack.node("a").reply(NotifyMarker.PROBE, "ups installed\n").reply(UpsFacts.NAME, reply);

    NodeState state = new UpsEngine().nodeStates(stack.context()).getFirst();

    assertThat(state.health()).isEqualTo(code.isEmpty() ? Health.OK : Health.DEGRADED);
    assertThat(state.findings()).allMatch(finding -> finding.code().equals(code));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node: d",
        "port: auto",
        "node: b, driver: ../sh",
        "node: b, options: ['[other]']"
      })
  void refusesAnUnusableSection(String keys) {
    assertThat(
            ClusterFile.parse("test.yaml", FILE.replaceFirst("ups: .*", "ups: { " + keys + " }")))
        .isInstanceOf(ParseResult.Rejected.class);
  }
}

package io.cairn.engine.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lag in each state of the connection. The kernel's texts are written after its source. */
final class ReplicaLagTest {
  private static final NodeName A1 = new NodeName("a1");
  private static final String LOST =
      "900.5 a1 kernel: drbd r0: conn( Connected -> Timeout ) pdsk( UpToDate -> DUnknown )\n";
  private static final String IDLE =
      "v: 0\n\nunacked send buffer: 0 Byte\n\noldest application requests\n";
  private static final String SENDING =
      IDLE.replace("0 Byte", "1048576 Byte")
          + "1\t1\t0\t0x5\t2048\t8\tW\t7300\t7300\t-\t7200\t7200\t-\t0x00012944\tmaster: completed\tlocal: in-AL completed|ok\tnet: sent|ok : barr\n";
  private final Path root;
  private final ReplicaLag lag =
      new ReplicaLag(
          (Drbd)
              Stack.file(
                      """
    cluster: dr
    nodes:
      a1: { ssh: root@10.1.0.5 }
      a2: { ssh: root@10.1.0.6 }
      dr: { ssh: root@10.1.0.7 }
    networks:
      lan: { subnet: 10.1.0.0/24, interface: eth0 }
    layers:
      r0: { type: drbd, over: /dev/vdb, nodes: [a1, a2, dr], address: 10.1.0.30, max-lag: 1m }
    """)
                  .layer("r0"));

  ReplicaLagTest(@TempDir Path root) {
    this.root = root;
  }

  private String seen(String connection, String peer, int marked, String flight, String log)
      throws IOException {
    FakePrograms node =
        new FakePrograms(root)
            .with("date", "echo 1000")
            .with("journalctl", "grep -P \"${5#--grep=}\" " + root + "/log | tac");
    node.write("log", log);
    node.write("r0.res", "    device /dev/drbd1 minor 1;\n");
    node.write("r0/in_flight_summary", flight);
    node.write(
        "proc/drbd",
        " 1: cs:%s ro:Primary/Secondary ds:UpToDate/%s A r-----\n    ns:0 pe:0 wo:f oos:%d\n"
            .formatted(connection, peer, marked));
    LayerState.Lag found =
        ReplicaLag.parse(run(node, lag.probe()), new NodeName("dr")).orElseThrow();
    return found.words().replace("dr is behind by ", "")
        + lag.finding(found, A1).map(finding -> ", " + finding.code()).orElse("")
        + (run(node, lag.alert(A1).orElseThrow().script()).isEmpty() ? "" : ", alert");
  }

  private String run(FakePrograms node, String script) {
    return node.run(
        script.replaceAll("/etc/drbd.d|/sys/kernel/debug/drbd/resources", root.toString()));
  }

  @Test
  void aConnectedPeerLacksTheWritesInFlight() throws IOException {
    assertThat(seen("Connected", "UpToDate", 0, IDLE, LOST)).isEqualTo("0 B and 0 s");
    assertThat(seen("Connected", "UpToDate", 0, SENDING, LOST)).isEqualTo("1 MiB and 7 s");
  }

  @Test
  void withoutDebugfsTheyAreUnknown() throws IOException {
    assertThat(seen("Connected", "UpToDate", 0, "", ""))
        .isEqualTo("an unknown amount and an unknown time, DRBD-91");
  }

  @Test
  void anyOtherPeerIsAsOldAsItsLastCompleteState() throws IOException {
    String log =
        LOST
            + "950.1 a1 kernel: drbd r0/0 drbd1: pdsk( Consistent -> Inconsistent )\n"
            + LOST.replace("900", "990").replace("r0", "r0-lower");
    assertThat(seen("WFConnection", "DUnknown", 2048, "", LOST))
        .isEqualTo("2 MiB and 100 s, DRBD-90, alert");
    assertThat(seen("SyncSource", "Inconsistent", 2048, SENDING, log))
        .isEqualTo("2 MiB and 100 s, DRBD-90, alert");
    assertThat(seen("Ahead", "Inconsistent", 2048, SENDING, log))
        .isEqualTo("3 MiB and 100 s, DRBD-90, alert");
  }

  @Test
  void aLossBeforeTheResourceCameBackSaysNothing() throws IOException {
    assertThat(
            seen(
                "WFConnection",
                "DUnknown",
                2048,
                "",
                LOST + "950.1 a1 kernel: block drbd1: disk( Diskless -> Attaching )\n"))
        .isEqualTo("2 MiB and an unknown time, DRBD-91, alert");
  }
}

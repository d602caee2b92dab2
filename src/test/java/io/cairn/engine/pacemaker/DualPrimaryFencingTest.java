package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fence-peer handler when two primaries lose only their DRBD link. */
@Timeout(120)
class DualPrimaryFencingTest {
  private final AgentBed node;

  DualPrimaryFencingTest(@TempDir Path folder) throws IOException {
    node = AgentBed.in(folder);
    node.drbd("cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s-----");
    node.write(
        "status",
        "<current_dc with_quorum=\"true\"/><node name=\"b\" id=\"2\" online=\"true\" unclean=\"false\"/>");
    node.program("crm_mon", "cat status");
    node.program("stonith_admin", "");
    node.program("sleep", "");
  }

  @ParameterizedTest
  @CsvSource({"r0 a b both 270, 0", "r0 b a both, 45", "r0 b a both 270, 270"})
  void onlyTheSecondNodeWaitsBeforeItFences(String arguments, int seconds) throws Exception {
    assertThat(node.run("fence-peer.sh", arguments.split(" "))).isEqualTo(7);

    List<String> calls = node.calls();
    assertThat(calls.subList(0, calls.indexOf("stonith_admin --reboot b --timeout=120")))
        .filteredOn("sleep 5"::equals)
        .hasSize(seconds / 5);
  }

  @Test
  void aPeerThatReconnectsDuringTheWaitIsNotFenced() throws Exception {
    node.program("sleep", "sed -i 's/WFConnection/Connected/; s,/Unknown,/Primary,' proc/drbd");

    assertThat(node.run("fence-peer.sh", "r0", "b", "a", "both")).isEqualTo(1);
    assertThat(node.calls()).noneMatch(call -> call.startsWith("stonith_admin"));
  }

  @Test
  void aPeerThatPacemakerFencesDuringTheWaitIsNotFencedAgain() throws Exception {
    node.program("sleep", "sed -i 's/online=.true/online=\"false/' status");

    assertThat(node.run("fence-peer.sh", "r0", "b", "a", "both", "270")).isEqualTo(7);
    assertThat(node.calls())
        .containsOnlyOnce("sleep 5")
        .noneMatch(call -> call.startsWith("stonith_admin"));
  }
}

package io.cairn.engine.drbd.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.drbd.ScriptedNode;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.name.LayerName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a comparison proved anything, by what the kernel wrote of it. */
class VerifyTest {
  private static final DrbdGuards GUARDS =
      new DrbdGuards(new LayerName("r0"), new MinorPortAllocation.Slot(0, 7788));
  private static final String DONE =
      """
      [ 61.2] block drbd0: Starting Online Verify from sector 0
      [ 99.7] block drbd0: Online verify done (total 38 sec; paused 0 sec; 6896 K/sec)
      """;

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path folder;

  private ScriptedNode.Ran asked(io.cairn.contract.step.Guard guard, String log) throws Exception {
    return new ScriptedNode(folder)
        .log(log)
        .states(List.of("Connected ro:Primary/Secondary ds:UpToDate/UpToDate"))
        .run(guard.test().toShell().replace("/sys/block/drbd0/size", "/dev/null"));
  }

  @Test
  void holdsWhenItCameToItsEnd() throws Exception {
    assertThat(asked(GUARDS.isCompared(), DONE)).isEqualTo(new ScriptedNode.Ran(0, ""));
    String newer = DONE.replace("block drbd0", "drbd r0/0 drbd0");
    assertThat(asked(GUARDS.isCompared(), newer)).isEqualTo(new ScriptedNode.Ran(0, ""));
    assertThat(asked(GUARDS.hasNoDifference(), DONE)).isEqualTo(new ScriptedNode.Ran(0, ""));
  }

  @Test
  void failsWhenItWasCutOffThoughAnEarlierOneWasNot() throws Exception {
    ScriptedNode.Ran ran =
        asked(
            GUARDS.isCompared(),
            DONE
                + """
                [201.0] block drbd0: Starting Online Verify from sector 0
                [204.0] block drbd0: Out of sync: start=8000, size=16 (sectors)
                [210.0] block drbd0: Online Verify reached sector 52736
                """);
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.said())
        .startsWith("online verify was aborted at sector 52736")
        .contains("\n8 KiB were out of sync up to that sector;");
  }

  @Test
  void takesTheEndOfAnotherDeviceForNothing() throws Exception {
    assertThat(asked(GUARDS.isCompared(), DONE.replace("drbd0", "drbd10")).exit()).isEqualTo(1);
  }

  @Test
  void tellsOfDifferencesThatWereCopiedAgainSince() throws Exception {
    String log =
        DONE.replace(
            "[ 99.7]", "[ 98.1] block drbd0: Out of sync: start=0, size=8 (sectors)\n[ 99.7]");
    assertThat(asked(GUARDS.hasNoDifference(), log))
        .isEqualTo(
            new ScriptedNode.Ran(1, "4 KiB differ; for the next steps, run: cairn status\n"));
  }
}

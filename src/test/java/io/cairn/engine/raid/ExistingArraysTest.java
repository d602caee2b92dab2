package io.cairn.engine.raid;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.shell.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The installer's /dev/md0 on n1; the reply is that of {@link RaidEngineTest}, renamed. */
class ExistingArraysTest {
  private static final ExistingArrays ENGINE = new ExistingArrays();
  private static final String MD0 = "md0: { type: raid1, existing: true, nodes: [n1] }\n";
  private static final String CLEAN = RaidEngineTest.CLEAN.replace("md127", "md0");
  private static final String DEGRADED =
      CLEAN.replace("degraded 0", "degraded 1").replace("vdc in_sync", "vdc faulty");

  private static Stack node(String layers, String arrays) {
    Stack stack = Stack.of(layers).with(ENGINE).with(new RaidEngine());
    stack
        .node("n1")
        .disk("/dev/vdb", "1G")
        .disk("/dev/vdc", "1G")
        .array("/dev/md0", "1G", "raid1", "/dev/vdb", "/dev/vdc")
        .reply(RaidProbes.ARRAYS, arrays)
        .file(RaidProbes.CONFIG, "");
    return stack;
  }

  private static List<String> codes(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(Finding::code).toList();
  }

  @Test
  void showsADegradedArrayOnceAndAsItsLayer() {
    Stack stack = node(MD0, DEGRADED);
    LayerState state = ENGINE.states(stack.context()).getFirst();
    assertThat(state.health()).isEqualTo(Health.DEGRADED);
    assertThat(state.detail()).isEqualTo("existing, /dev/md0, 1 of 2 members, failed: /dev/vdc");
    assertThat(codes(stack)).containsExactly("RAID-17");
    assertThat(new RaidEngine().nodeStates(stack.context())).isEmpty();
    assertThat(new RaidEngine().plan(stack.context())).isEmpty();
  }

  @Test
  void findsANamedArrayByItsLink() {
    Stack stack = node(MD0.replace("md0", "home"), CLEAN);
    assertThat(codes(stack)).containsExactly("RAID-20");
    stack.node("n1").link("/dev/md/home", "/dev/md0");
    assertThat(codes(stack)).isEmpty();
  }

  @Test
  void refusesAnotherLevelOrAnUndeclaredMember() {
    assertThat(codes(node(MD0.replace("raid1", "raid5"), CLEAN))).containsExactly("RAID-21");
    String other = MD0.replace("true", "true, over: [/dev/vdb, /dev/vdx]");
    assertThat(codes(node(other, CLEAN))).containsExactly("RAID-21");
    assertThat(codes(node(other, DEGRADED))).containsExactly("RAID-17");
  }

  @Test
  void doesNotTakeAnUnreadableListForAMissingArray() {
    Stack stack = node(MD0, CLEAN);
    stack.node("n1").reply(RaidProbes.ARRAYS, new Reply(1, "", "no shell"));
    assertThat(codes(stack)).containsExactly("RAID-01");
  }

  @Test
  void refusesAnArrayOnDrbd() {
    Stack stack = Stack.of(MD0).with(ENGINE);
    stack.node("n1").disk("/dev/drbd0", "1G").array("/dev/md0", "1G", "raid1", "/dev/drbd0");
    assertThat(codes(stack)).containsExactly("DISK-12");
  }

  @Test
  void warnsOfAnUnstableNameOnlyBelowANewLayer() {
    assertThat(codes(node(MD0, CLEAN))).isEmpty();
    Stack stack = node(MD0 + "fs: { type: ext4, over: md0, mount: /srv/x }\n", CLEAN);
    assertThat(codes(stack)).containsExactly("RAID-22");
    stack.node("n1").file(RaidProbes.CONFIG, "ARRAY /dev/md/0 UUID=" + RaidEngineTest.UUID + "\n");
    assertThat(codes(stack)).isEmpty();
  }
}

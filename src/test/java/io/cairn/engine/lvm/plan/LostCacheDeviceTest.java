package io.cairn.engine.lvm.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lvm.Nodes;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A group whose SSD is gone, and gets another one. */
class LostCacheDeviceTest {
  private static final LvmEngine ENGINE = new LvmEngine();
  private static final NodeName N1 = new NodeName("n1");
  private static final String SSD = "/dev/disk/by-id/virtio-ssd";

  /** What LVM shows of a device that it cannot find, as in the recorded {@code missing-pv}. */
  private static Stack lost(UnaryOperator<String> lvs) {
    return lost(Nodes.APPLIED, lvs);
  }

  private static Stack lost(String layers, UnaryOperator<String> lvs) {
    Stack stack = Nodes.applied(layers, "2.03.16");
    stack
        .node("n1")
        .reply(
            LvmFacts.PVS_PROBE,
            recorded("pvs")
                .replaceFirst(
                    "\"" + SSD + "\"(.*?)\"pv_missing\":\"\"",
                    "\"[unknown]\"$1\"pv_missing\":\"missing\""))
        .reply(
            LvmFacts.VGS_PROBE,
            recorded("vgs")
                .replaceFirst("(\"vg_name\":\"VG1\".*?\"vg_missing_pv_count\":)\"0\"", "$1\"1\""))
        .reply(
            LvmFacts.LVS_PROBE,
            lvs.apply(recorded("lvs").replace("\"" + SSD + "(", "\"[unknown](")));
    return stack;
  }

  /** Detached and taken out. */
  private static Stack without() {
    Stack stack = Nodes.applied(Nodes.APPLIED, "2.03.16");
    stack
        .node("n1")
        .reply(LvmFacts.PVS_PROBE, lines(recorded("pvs"), line -> !line.contains(SSD)))
        .reply(
            LvmFacts.VGS_PROBE,
            recorded("vgs")
                .replaceFirst("(\"vg_name\":\"VG1\".*?\"vg_extent_count\":)\"\\d+\"", "$1\"3071\""))
        .reply(
            LvmFacts.LVS_PROBE,
            lines(
                    recorded("lvs"),
                    line -> line.contains("\"lv_name\":\"cachedlv\"") || !isOfTheCache(line))
                .replace("\"segtype\":\"cache\"", "\"segtype\":\"linear\"")
                .replace("\"pool_lv\":\"[cachedlv+cache_cpool]\"", "\"pool_lv\":\"\"")
                .replace("\"cachedlv_corig(0)\"", "\"/dev/disk/by-id/virtio-hdd(0)\""));
    return stack;
  }

  private static boolean isOfTheCache(String line) {
    boolean isSpare = line.contains("VG1") && line.contains("pmspare");
    return isSpare || line.contains("+cache") || line.contains("_corig");
  }

  private static String lines(String text, java.util.function.Predicate<String> kept) {
    return text.lines().filter(kept).collect(Collectors.joining("\n"));
  }

  private static String recorded(String report) {
    return Nodes.recorded(report + "-2.03.16-deep-stack").out();
  }

  private static LvmEngine.Loss loss(Stack stack) {
    return ENGINE.loss((VolumeGroup) stack.layer("VG1"), N1, stack.context());
  }

  private static List<Step> plan(Stack stack) {
    return ENGINE.plan(stack.context()).stream().filter(step -> step.node().equals(N1)).toList();
  }

  private static List<String> codes(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(Finding::code).toList();
  }

  @Test
  void detachesACacheThatHoldsNothingBack() {
    assertThat(loss(lost(lvs -> lvs)))
        .isInstanceOfSatisfying(
            LvmEngine.Loss.Bearable.class,
            bearable -> Golden.check("lvm/lost-device.txt", Stack.text(bearable.steps())));
    assertThat(codes(lost(lvs -> lvs))).containsExactly("LVM-32");
  }

  @Test
  void inactiveCacheIsTakenForItsDeclaredMode() {
    UnaryOperator<String> inactive =
        lvs -> lvs.replaceAll("\"cache_total_blocks\":\"\\d+\"", "\"cache_total_blocks\":\"\"");
    assertThat(loss(lost(inactive))).isInstanceOf(LvmEngine.Loss.Bearable.class);
    String writeback =
        Nodes.APPLIED.replace("writethrough", "writeback").replace(SSD, "ssd")
            + "ssd: { type: raid1, over: [/dev/disk/by-id/virtio-s1, /dev/disk/by-id/virtio-s2], nodes: [n1] }\n";
    assertThat(loss(lost(writeback, inactive))).isInstanceOf(LvmEngine.Loss.Final.class);
  }

  @Test
  void letsNothingElseGo() {
    assertThat(loss(lost(lvs -> lvs.replace("\"writethrough\"", "\"writeback\""))))
        .isInstanceOfSatisfying(
            LvmEngine.Loss.Final.class,
            held -> assertThat(held.why()).contains("the dirty data is on no other device"));
    assertThat(loss(lost(lvs -> lvs.replace("virtio-hdd(2560)", "virtio-hdd(2560),[unknown](9)"))))
        .isEqualTo(
            new LvmEngine.Loss.Final(
                "plain is on the missing device, which therefore holds more than caches"));
    assertThat(
            loss(
                lost(
                    lvs ->
                        lvs.replace("virtio-hdd(2560)", "virtio-hdd(2560),[unknown](9)")
                            .replaceFirst(
                                "\"lv_name\":\"plain\"(.*?)\"origin\":\"\"",
                                "\"lv_name\":\"cachedlv.old\"$1\"origin\":\"cachedlv\""))))
        .isEqualTo(
            new LvmEngine.Loss.Final(
                "cachedlv.old, a snapshot of cachedlv, is on the missing device. cachedlv can be"
                    + " activated again once the snapshot is removed;"
                    + " on n1: lvremove VG1/cachedlv.old"));
    assertThat(loss(lost(lvs -> lvs.replace("cachedlv+cache", "fast"))))
        .isInstanceOfSatisfying(
            LvmEngine.Loss.Final.class,
            foreign ->
                assertThat(foreign.why()).endsWith("which therefore holds more than caches"));
    assertThat(loss(Nodes.applied(Nodes.APPLIED, "2.03.16"))).isEqualTo(new LvmEngine.Loss.None());
  }

  @Test
  void takesABlankDeviceInItsPlaceIntoTheGroup() {
    Stack stack = without();
    assertThat(codes(stack)).isEmpty();
    List<Step> steps = plan(stack);
    assertThat(Stack.ids(steps)).containsExactly("VG1/extend@n1", "cachedlv/cache@n1");
    assertThat(steps.get(1).needs()).containsAnyElementsOf(steps.getFirst().provides());
    Golden.check("lvm/extended.txt", Stack.text(steps.subList(0, 1)));
  }

  @Test
  void takesNoDeviceInThatHoldsSomething() {
    Stack stack = without();
    stack.node("n1").signature("/dev/vdc", "ext4");
    assertThat(codes(stack)).containsExactly("LVM-16");
    assertThat(plan(stack)).isEmpty();
  }
}

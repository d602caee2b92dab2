package io.cairn.engine.lvm.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.fact.PreviousNames.Rename;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lvm.Nodes;
import io.cairn.engine.lvm.state.DeviceFilter;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Volumes that the file names anew; the node is the one that was recorded. */
class VolumeRenamingTest {
  private static final LvmEngine ENGINE = new LvmEngine();
  private static final NodeName N1 = new NodeName("n1");

  private static Stack renamed(String from, String to) {
    return Nodes.applied(
        Nodes.APPLIED
            .replace("\n" + from + ": {", "\n" + to + ": { was: " + from + ",")
            .replaceAll("over: " + from + "\\b", "over: " + to),
        "2.03.16");
  }

  private static List<Step> plan(Stack stack) {
    return ENGINE.plan(stack.context()).stream().filter(step -> step.node().equals(N1)).toList();
  }

  @Test
  void renamesAThinPoolAndHasItGoByItsNewProfile() {
    Stack stack = renamed("pool", "room");
    assertThat(ENGINE.check(stack.context())).isEmpty();
    Golden.check("lvm/pool-renamed.txt", Stack.text(plan(stack)));
  }

  @Test
  void renamesAThinVolumeBeforeAnythingElseIsDoneWithIt() {
    Stack stack = renamed("DRBDLV1", "shops");
    List<Step> steps = plan(stack);
    assertThat(Stack.ids(steps)).containsExactly("shops/rename@n1");
    assertThat(steps.getFirst().provides())
        .contains(
            Condition.ready(new LayerName("shops"), N1),
            VgRepair.repaired(new LayerName("DRBDVG"), N1));
  }

  @Test
  void hasNoEffectWhereTheVolumeHasItsNameAlready() {
    Stack stack =
        Nodes.applied(Nodes.APPLIED.replace("\nplain: {", "\nplain: { was: old,"), "2.03.16");
    assertThat(ENGINE.check(stack.context())).isEmpty();
    assertThat(plan(stack)).isEmpty();
  }

  @Test
  void refusesAVolumeWithACache() {
    assertThat(ENGINE.check(renamed("cachedlv", "slow").context()))
        .contains(
            Finding.error(Code.LVM_CANNOT_RENAME)
                .at(Location.on(new NodeName("n1"), "VG1/cachedlv"))
                .saw("a cache named after the volume", "none")
                .because(
                    "LVM cannot rename an attached cache, and Cairn would not recognize the cache"
                        + " under its old name.",
                    "Declare the name cachedlv again, remove 'cache' from the file, and apply. Then"
                        + " rename the volume and add 'cache' again."));
  }

  @Test
  void looksAtAPhysicalVolumeByBothNamesMeanwhile() {
    LayerName group = new LayerName("VG1");
    DevicePath now = DeviceNames.mapped(group, new LayerName("slow"));
    DevicePath before = DeviceNames.mapped(group, new LayerName("cachedlv"));
    PvVisibility view =
        new PvVisibility(
            List.of(now), List.of(), List.of(), PvVisibility.Nesting.NESTED, List.of());
    Rename rename = new Rename(group, new LayerName("cachedlv"), new LayerName("slow"));
    DeviceFilter during = view.during(List.of(rename)).filter();
    assertThat(during.accepts(List.of(now.text()))).isTrue();
    assertThat(during.accepts(List.of(before.text(), "/dev/disk/by-id/dm-uuid-LVM-x"))).isTrue();
    assertThat(view.filter().accepts(List.of(before.text(), "/dev/disk/by-id/dm-uuid-LVM-x")))
        .isFalse();
  }
}

package io.cairn.engine.lvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.raid.RaidEngine;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** VG1 of the recording {@code deep-stack} as the administrator's. Its tags are faked. */
class ExistingVgTest {
  private static final LvmEngine ENGINE = new LvmEngine();
  private static final String GROUP = "VG1: { type: vg, existing: true, nodes: [n1] }\n";
  private static final String PLAIN = "plain: { type: lv, over: VG1, size: 500M }\n";

  /** Only the volume "plain" has Cairn's tag; {@code fake} changes the lines of lvs further. */
  private static Stack node(String layers, UnaryOperator<String> fake) {
    Stack stack = Nodes.applied(layers, "2.03.16");
    String volumes =
        Nodes.recorded("lvs-2.03.16-deep-stack")
            .out()
            .lines()
            .map(
                line ->
                    line.contains("\"lv_name\":\"plain\"") ? line : line.replace("cairn:test", ""))
            .map(fake)
            .collect(Collectors.joining("\n"));
    stack
        .node("n1")
        .reply(
            LvmFacts.VGS_PROBE,
            Recorded.reply("vgs-2.03.16-deep-stack").out().replace("cairn:lvmtry", ""))
        .reply(LvmFacts.LVS_PROBE, volumes);
    return stack;
  }

  private static Stack node(String layers) {
    return node(layers, line -> line);
  }

  private static List<String> codes(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(Finding::code).toList();
  }

  private static List<Step> ofLayers(Stack stack) {
    return ENGINE.plan(stack.context()).stream()
        .filter(step -> !Stack.ids(List.of(step)).getFirst().contains("lvm"))
        .toList();
  }

  @Test
  void createsAndGrowsItsOwnVolumesInWhatTheOthersLeave() {
    Stack stack =
        node(GROUP + PLAIN.replace("500M", "600M") + "rest: { type: lv, over: VG1, size: 100% }\n");
    Golden.check("lvm/existing-plan.txt", Stack.text(ofLayers(stack)));
  }

  @Test
  void findsNothingWrongAndPlansNothingOnceApplied() {
    Stack stack = node(GROUP + PLAIN);
    stack.node("n1").filesOf(ENGINE.plan(node(GROUP + PLAIN).context()), "n1");
    assertThat(Stack.ids(ENGINE.plan(stack.context()))).isEmpty();
  }

  @Test
  void activatesOnlyItsOwnVolumes() {
    Stack stack = node(GROUP + PLAIN, line -> line.replaceAll("(\"lv_attr\":\"....)a", "$1-"));
    assertThat(Stack.text(ofLayers(stack)))
        .contains("lvchange --activate y -- VG1/plain")
        .doesNotContain("vgchange", "cachedlv");
  }

  @Test
  void destroysOnlyItsOwnVolumesAndTheUnit() {
    Context seen = node(GROUP + PLAIN).context();
    Context context =
        new Context(seen.cluster(), seen.observed(), seen.engines(), Set.of(new LayerName("VG1")));
    Golden.check(
        "lvm/existing-destroy.txt",
        Stack.text(
            context.cluster().topDown().stream()
                .flatMap(layer -> ENGINE.destroy(layer, context).stream())
                .toList()));
    assertThat(ENGINE.undeclaredIn(context.cluster().layer(new LayerName("VG1")), context))
        .isEmpty();
  }

  @Test
  void rebuildsTheInitramfsWithoutTheFilterIfTheSystemIsOnLvm() {
    Stack stack = node(GROUP + PLAIN).destroying("VG1");
    assertThat(Stack.text(ENGINE.destroy(stack.layer("VG1"), stack.context())))
        .contains("Remove Cairn's device filter")
        .doesNotContain("update-initramfs");
    stack
        .node("n1")
        .volume("/dev/mapper/VG1-root", "1G", "/dev/vdb")
        .mount("/", "/dev/mapper/VG1-root", "ext4", "rw");
    assertThat(Stack.text(ENGINE.destroy(stack.layer("VG1"), stack.context())))
        .contains("update-initramfs");
  }

  @Test
  void refusesAGroupWithDrbdFurtherBelow() {
    Stack stack = node(GROUP + PLAIN);
    String pvs = Nodes.recorded("pvs-2.03.16-deep-stack").out();
    String first =
        LvmFacts.of(stack.context().facts(new NodeName("n1")).orElseThrow())
            .members(new LayerName("VG1"))
            .getFirst()
            .path();
    stack
        .node("n1")
        .disk("/dev/drbd7", "1G")
        .volume("/dev/mapper/crypt", "1G", "/dev/drbd7")
        .reply(LvmFacts.PVS_PROBE, pvs.replace(first, "/dev/mapper/crypt"));
    assertThat(codes(stack)).contains("LVM-52");
  }

  @Test
  void refusesToHideAGroupThatIsOnAVolumeOfAnotherGroup() {
    Stack stack = node(GROUP + PLAIN);
    stack
        .node("n1")
        .volume("/dev/mapper/outer-pv", "1G", "/dev/vdb")
        .reply(
            LvmFacts.PVS_PROBE,
            Nodes.recorded("pvs-2.03.16-deep-stack")
                .out()
                .replace("/dev/mapper/VG1-cachedlv", "/dev/mapper/outer-pv"));
    assertThat(ENGINE.check(stack.context()))
        .filteredOn(finding -> finding.is(Code.LVM_FILTER_HIDES_VG))
        .extracting(Finding::place)
        .contains("n1: /dev/mapper/outer-pv");
  }

  @Test
  void anExistingVolumeThatLvmReportsAsDamagedIsDegraded() {
    assertThat(healthOfExistingVolume("")).isEqualTo(Health.OK);
    assertThat(healthOfExistingVolume("refresh needed")).isEqualTo(Health.DEGRADED);
  }

  private static Health healthOfExistingVolume(String status) {
    String key = "\"lv_health_status\":\"";
    Stack stack =
        Stack.of(GROUP + "plain: { type: lv, existing: true, over: VG1 }\n")
            .with(ENGINE)
            .with(new ExistingVolumes());
    stack
        .node("n1")
        .volume("/dev/mapper/VG1-plain", "500M", "/dev/vdb")
        .reply(
            LvmFacts.LVS_PROBE,
            Recorded.reply("lvs-2.03.16-deep-stack").out().replace(key, key + status));
    return new ExistingVolumes().states(stack.context()).getFirst().health();
  }

  private static Stack withArray() {
    Stack stack =
        node("""
                ssd: { type: raid1, over: [/dev/disk/by-id/virtio-c, /dev/disk/by-id/virtio-d], nodes: [n1] }
                VG1: { type: vg, existing: true, over: ssd }
                fast: { type: lv, over: VG1, on: ssd, size: 3G }
                """
                + PLAIN)
            .with(new RaidEngine());
    stack
        .node("n1")
        .disk("/dev/vdx", "4G")
        .link("/dev/disk/by-id/virtio-c", "/dev/vdx")
        .disk("/dev/vdy", "4G")
        .link("/dev/disk/by-id/virtio-d", "/dev/vdy");
    return stack;
  }

  @Test
  void addsItsOwnArrayAndCountsItsSpace() {
    Stack stack = withArray();

    assertThat(codes(stack)).isEmpty();
    assertThat(Stack.ids(ofLayers(stack)))
        .containsExactly("VG1/prepare@n1", "VG1/extend@n1", "fast/create@n1");
  }

  @Test
  void aSystemOnLvmGetsTheArrayIntoItsInitramfsFirst() {
    Stack stack = withArray();
    stack
        .node("n1")
        .volume("/dev/mapper/VG1-root", "1G", "/dev/vdb")
        .mount("/", "/dev/mapper/VG1-root", "ext4", "rw");
    List<Step> steps = ofLayers(stack);

    assertThat(Stack.ids(steps)).containsSubsequence("VG1/initramfs@n1", "VG1/extend@n1");
    assertThat(steps.get(2).needs()).containsAll(steps.get(1).provides());
    assertThat(Stack.text(steps)).contains("lsinitramfs", "start at boot only with that array");
  }

  @Test
  void refusesAMissingGroup() {
    Stack stack = Nodes.blank(GROUP + PLAIN);
    assertThat(codes(stack)).containsExactly("LVM-51");
    assertThat(Stack.ids(ofLayers(stack))).containsExactly("VG1/prepare@n1");
  }

  @Test
  void refusesWhatDoesNotFitOrIsNotItsOwn() {
    assertThat(codes(node(GROUP + PLAIN + "big: { type: lv, over: VG1, size: 4G }\n")))
        .contains(Code.LVM_VG_TOO_SMALL.id());
    assertThat(codes(node(GROUP + "cachedlv: { type: lv, over: VG1, size: 10G }\n")))
        .contains(Code.LVM_FOREIGN_LV.id());
    assertThat(codes(node(GROUP.replace("true", "true, over: /dev/disk/by-id/virtio-new") + PLAIN)))
        .contains(Code.LVM_OTHER_PVS.id());
  }
}

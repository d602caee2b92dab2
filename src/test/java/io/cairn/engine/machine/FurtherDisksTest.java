package io.cairn.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Destroy;
import io.cairn.operate.InPlaceRestore;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A VM with several disks, in two local volume groups, and its firmware. */
final class FurtherDisksTest {
  private static final VmEngine ENGINE = new VmEngine();
  private static final String RUNNING = "processor yes\nstate running\nseed yes\nenabled enabled\n";
  private static final String LAYERS =
      """
      fast: { type: vg, over: /dev/disk/by-id/virtio-ssd, nodes: [n1] }
      slow: { type: vg, over: /dev/disk/by-id/virtio-hdd, nodes: [n1] }
      system: { type: lv, over: fast, size: 1G }
      data: { type: lv, over: slow, size: 2G }
      web: { type: kvm, over: [system, data], image: debian/13, network: lan }
      """;

  private static Stack stack(String layers) {
    Stack stack = Stack.of(layers).with(ENGINE).with(new LvmEngine());
    stack.node("n1").reply("machine:run:web", "processor yes");
    return stack;
  }

  /** The VM runs as {@link #LAYERS} declares it, and the file now has these layers. */
  private static Stack running(String layers, String reply) {
    Stack before = stack(LAYERS);
    Stack stack = stack(layers);
    String id = new VmPaths((VirtualMachine) stack.layer("web")).id(stack.context().cluster());
    stack
        .node("n1")
        .filesOf(ENGINE.plan(before.context()), "n1")
        .file("/run/cairn/machines/web.started", definition(before))
        .reply("machine:run:web", RUNNING + "defined " + id + "\n" + reply);
    return stack;
  }

  private static String definition(Stack stack) {
    VirtualMachine web = (VirtualMachine) stack.layer("web");
    NodeName node = new NodeName("n1");
    Context context = stack.context();
    return Hypervisor.of(web, context.cluster())
        .definition(node, VmFacts.of(web, context.facts(node).orElseThrow()), context)
        .text();
  }

  private static List<String> plan(Stack stack) {
    return Stack.ids(ENGINE.plan(stack.context()));
  }

  @Test
  void theDefinitionHasEachDiskAndTheFirmware() {
    Golden.check(
        "machine/uefi-two-disks.xml",
        definition(stack(LAYERS.replace("image:", "firmware: uefi, image:"))));
  }

  @Test
  void theUnitWaitsForEachVolumeGroup() {
    Stack stack = stack(LAYERS);
    assertThat(
            VmUnit.file((VirtualMachine) stack.layer("web"), stack.context().cluster())
                .text()
                .lines())
        .contains(
            "Requires=cairn-vg-fast.service", "After=cairn-vg-fast.service",
            "Requires=cairn-vg-slow.service", "After=cairn-vg-slow.service");
  }

  @Test
  void theImageGoesOntoTheFirstDiskAndTheStartWaitsForBoth() {
    List<Step> steps = ENGINE.plan(stack(LAYERS).context());
    assertThat(Stack.ids(steps))
        .containsExactly("web/register@n1", "web/create@n1", "web/start@n1");
    // unmark touches only the mark of an earlier run
    assertThat(Stack.text(List.of(steps.get(1))).replace("unmark /dev/mapper/slow-data", ""))
        .contains("/dev/mapper/fast-system")
        .doesNotContain("/dev/mapper/slow-data");
    assertThat(steps.get(2).needs())
        .contains(Condition.ready(new LayerName("data"), new NodeName("n1")));
    assertThat(steps.get(2).guards())
        .map(Guard::what)
        .contains("/dev/mapper/slow-data is not in use");
  }

  @Test
  void withAllItsDisksItIsHealthy() {
    Stack stack = running(LAYERS, "serial data\nsize-vdc 2147483648\n");
    assertThat(plan(stack)).isEmpty();
    assertThat(ENGINE.states(stack.context())).map(LayerState::health).containsExactly(Health.OK);
  }

  @Test
  void withoutOneItIsDegradedAndIsDefinedAndStartedAgain() {
    Stack stack = running(LAYERS, "");
    assertThat(plan(stack)).containsExactly("web/register@n1", "web/restart@n1");
    assertThat(ENGINE.states(stack.context()))
        .map(LayerState::health)
        .containsExactly(Health.DEGRADED);
  }

  @Test
  void itIsNotifiedOfTheDiskThatHasGrown() {
    List<Step> steps = ENGINE.plan(running(LAYERS, "serial data\nsize-vdc 1073741824\n").context());
    assertThat(Stack.ids(steps)).containsExactly("web/grow-data@n1");
    assertThat(Stack.text(steps))
        .contains("blockresize -- web vdc \"$(blockdev --getsize64 /dev/mapper/slow-data)B\"");
  }

  @Test
  void removingADiskOnlyRestartsTheVm() {
    assertThat(plan(running(LAYERS.replace("[system, data]", "system"), "")))
        .containsExactly("web/register@n1", "web/restart@n1");
  }

  @Test
  void aDiskGetsNoOtherUserWhileTheGuestHasIt() {
    String layers =
        LAYERS.replace("[system, data]", "system")
            + "files: { type: ext4, over: data, mount: /srv/files }\n";
    assertThat(ENGINE.check(running(layers, "").context()))
        .map(Finding::code)
        .containsExactly("KVM-09");
  }

  @Test
  void aFurtherDiskDoesNotBecomeTheBootDisk() {
    Stack stack = running(LAYERS.replace("[system, data]", "[data, system]"), "").destroying("web");
    stack.node("n2");
    Set<LayerName> web = Set.of(new LayerName("web"));

    assertThat(ENGINE.check(stack.context())).map(Finding::code).containsExactly("KVM-10");
    assertThat(Destroy.plan(stack.context(), web, web))
        .isInstanceOf(Destroy.Feasibility.WrongDisk.class);
    assertThat(InPlaceRestore.of(stack.layer("web"), "latest", stack.context(), List::of))
        .asString()
        .contains("Refused", "declares data as the boot disk of web");
  }

  @Test
  void anotherFirmwareIsAWarningAndARestart() {
    Stack stack = running(LAYERS.replace("image:", "firmware: uefi, image:"), "serial data\n");
    assertThat(plan(stack)).containsExactly("web/register@n1", "web/restart@n1");
    assertThat(ENGINE.check(stack.context())).map(Finding::code).containsExactly("KVM-08");
  }

  @Test
  void theRestoreTestUsesTheFirmwareOfTheVm() {
    Stack stack = stack(LAYERS.replace("image:", "firmware: uefi, image:"));
    assertThat(ENGINE.restoreCheck(stack.layer("web"), "copy", stack.context()))
        .contains(
            "sh /usr/local/lib/cairn/machine-trial.sh web copy raw 1024 /usr/share/OVMF/OVMF_CODE_4M.fd /usr/share/OVMF/OVMF_VARS_4M.fd");
  }

  @Test
  void destroyingTheVmKeepsTheFurtherDisk() {
    Stack stack = running(LAYERS, "serial data\n").destroying("web");
    assertThat(Stack.text(ENGINE.destroy(stack.layer("web"), stack.context())))
        .contains("wipefs --all -- /dev/mapper/fast-system", "undefine --keep-nvram")
        .doesNotContain("/dev/mapper/slow-data");
  }

  @Test
  void namingAFurtherDiskIsNoConsentToDestroyTheVm() {
    Stack stack = running(LAYERS, "serial data\n").destroying("data");
    stack.node("n2");
    LayerName data = new LayerName("data");
    LayerName web = new LayerName("web");
    assertThat(Destroy.plan(stack.context(), Set.of(data), Set.of(data)))
        .isInstanceOf(Destroy.Feasibility.WrongDisk.class);
    assertThat(Destroy.plan(stack.context(), Set.of(data), Set.of(data, web)))
        .isInstanceOf(Destroy.Feasibility.Possible.class);
  }
}

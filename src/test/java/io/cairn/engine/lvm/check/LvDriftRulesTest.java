package io.cairn.engine.lvm.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lvm.Nodes;
import io.cairn.engine.lvm.state.LvmFacts;
import org.junit.jupiter.api.Test;

/** Files that were changed in what counts only when a volume is made. */
class LvDriftRulesTest {

  private static Stack changed(String from, String to) {
    assertThat(Nodes.APPLIED).contains(from);
    return Nodes.applied(Nodes.APPLIED.replace(from, to), "2.03.16");
  }

  private static Finding only(Stack stack) {
    assertThat(new LvmEngine().plan(stack.context())).isEmpty();
    return assertThat(new LvmEngine().check(stack.context())).singleElement().actual();
  }

  @Test
  void tellsOfAnotherPercentage() {
    Finding finding = only(changed("size: 80%", "size: 83%"));
    assertThat(finding.code()).isEqualTo("LVM-41");
    assertThat(finding.seen()).isEqualTo("8.0 GiB, which is 80%");
    assertThat(finding.correction()).endsWith("cairn grow pool 8472M");
  }

  @Test
  void saysNothingOfAPercentageWhoseGroupHasChanged() {
    Stack stack = changed("size: 80%", "size: 80%");
    stack
        .node("n1")
        .reply(
            LvmFacts.VGS_PROBE,
            Nodes.recorded("vgs-2.03.16-deep-stack").out().replace("\"2559\"", "\"3890\""));
    assertThat(new LvmEngine().check(stack.context())).isEmpty();
  }

  @Test
  void tellsOfOtherChunks() {
    Finding finding = only(changed("size: 80%", "size: 80%, chunk: 128K"));
    assertThat(finding.code()).isEqualTo("LVM-42");
    assertThat(finding.correction()).startsWith("Declare 'chunk: 64K'");
  }

  @Test
  void tellsOfAnotherPlaceAndHowToMoveIt() {
    Finding finding =
        only(
            changed(
                "plain: { type: lv, over: VG1,",
                "plain: { type: lv, over: VG1, on: /dev/disk/by-id/virtio-ssd,"));
    assertThat(finding.code()).isEqualTo("LVM-43");
    assertThat(finding.correction())
        .endsWith("pvmove --name plain /dev/disk/by-id/virtio-hdd /dev/disk/by-id/virtio-ssd");
  }

  @Test
  void tellsOfAnotherPool() {
    Stack stack =
        Nodes.applied(
            Nodes.APPLIED.replace(
                    "data-1: { type: thin, over: pool,", "data-1: { type: thin, over: small,")
                + "small: { type: thinpool, over: DRBDVG, size: 100M }\n",
            "2.03.16");
    assertThat(new LvmEngine().check(stack.context()))
        .filteredOn(finding -> finding.code().equals("LVM-47"))
        .extracting(Finding::seen, Finding::wanted)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("in pool", "in small"));
  }

  @Test
  void growsTheMetadataOfAPoolWithAPercentage() {
    Stack stack = changed("size: 80%", "size: 80%, metadata: 64M");
    assertThat(new LvmEngine().check(stack.context())).isEmpty();
    assertThat(new LvmEngine().plan(stack.context()))
        .singleElement()
        .satisfies(
            step -> {
              assertThat(step.intent())
                  .isEqualTo("Extend the metadata of thin pool pool from 8 MiB to 64 MiB");
              assertThat(step.commands())
                  .extracting(command -> command.toShell())
                  .containsExactly("lvextend --yes --poolmetadatasize 67108864b -- DRBDVG/pool");
            });
  }
}

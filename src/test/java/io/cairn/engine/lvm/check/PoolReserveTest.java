package io.cairn.engine.lvm.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lvm.Nodes;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A pool of 8 GiB with volumes of 10 GiB, which grows by a fifth, in a group that has 2 GiB left.
 */
class PoolReserveTest {
  private static final String MORE = "more: { type: lv, over: DRBDVG, size: 1G }\n";

  private static List<Finding> check(Stack stack) {
    return new LvmEngine().check(stack.context());
  }

  private static Stack applied(String layers) {
    return Nodes.applied(layers, "2.03.16");
  }

  @Test
  void leavesAloneWhatLeavesRoomForOneStep() {
    assertThat(check(applied(Nodes.APPLIED + MORE.replace("1G", "300M")))).isEmpty();
  }

  @Test
  void tellsOfAVolumeThatTakesTheRoomOfAPool() {
    Stack stack = applied(Nodes.APPLIED + MORE);
    assertThat(check(stack))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.code()).isEqualTo("LVM-44");
              assertThat(finding.severity()).isEqualTo(Finding.Severity.WARNING);
              assertThat(finding.seen())
                  .isEqualTo(
                      "overcommitted: 9 GiB for DRBDLV1 + 1 GiB for data-1 = 10 GiB in a pool of 8.0"
                          + " GiB, 125 %; 256 for more + 2043 for pool + 2 for the metadata of pool + 2"
                          + " for the metadata spare = 2303 extents (9.0 GiB) of 2559 extents (10.0"
                          + " GiB) in DRBDVG, leaving 256 extents (1 GiB) free");
              assertThat(finding.wanted())
                  .isEqualTo(
                      "410 extents (1.6 GiB) free: 20% more data and metadata space for pool");
              assertThat(finding.correction()).contains("cairn grow cachedlv +1G");
            });
    assertThat(Stack.ids(new LvmEngine().plan(stack.context()))).contains("more/create@n1");
  }

  @Test
  void tellsOfAPoolThatBeginsWithAllOfItsGroup() {
    assertThat(check(Nodes.blank(Nodes.APPLIED.replace("size: 80%", "size: 100%"))))
        .extracting(Finding::code)
        .containsExactly("LVM-44");
  }

  /** It takes none of the SSD by itself, which is only there to cache. */
  @Test
  void countsOnlyWhereThePoolMayLie() {
    String layers =
        """
        group: { type: vg, over: [/dev/disk/by-id/virtio-hdd, /dev/disk/by-id/virtio-ssd] }
        pool: { type: thinpool, over: group, on: /dev/disk/by-id/virtio-hdd, size: 11G }
        data: { type: thin, over: pool, size: 12G }
        """;
    assertThat(check(Nodes.blank(layers)))
        .isNotEmpty()
        .allSatisfy(
            finding -> {
              assertThat(finding.code()).isEqualTo("LVM-44");
              assertThat(finding.seen()).endsWith(" of them on the devices allowed for the pool");
            });
    assertThat(check(Nodes.blank(layers.replace(" on: /dev/disk/by-id/virtio-hdd,", ""))))
        .isEmpty();
  }

  @Test
  void tellsOfANewVolumeThatItsPoolCanNeverHold() {
    String larger = Nodes.APPLIED + "huge: { type: thin, over: pool, size: 100G }\n";
    assertThat(check(applied(larger)))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.code()).isEqualTo("LVM-46");
              assertThat(finding.wanted())
                  .isEqualTo(
                      "at most 10.0 GiB, the size of the pool plus the free space available to it");
            });
  }

  @Test
  void saysNothingOfAPoolThatItsVolumesCannotFill() {
    String fits = Nodes.APPLIED.replace("size: 80%", "size: 100%").replace("size: 9G", "size: 8G");
    assertThat(check(Nodes.blank(fits))).isEmpty();
  }
}

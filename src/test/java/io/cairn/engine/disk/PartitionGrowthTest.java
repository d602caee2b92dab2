package io.cairn.engine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import org.junit.jupiter.api.Test;

/** Partitions that are smaller than the file says, or than their disk allows. */
class PartitionGrowthTest {
  private static final DiskEngine ENGINE = new DiskEngine();
  private static final NodeName N1 = new NodeName("n1");

  /** A disk of 1 GiB with two partitions, the second one up to its end. */
  private static Stack disk(String size, String first, String second) {
    Stack stack =
        Stack.of(
                """
                p0: { type: partition, over: /dev/disk/by-id/virtio-store1, nodes: [n1]%s }
                p1: { type: partition, over: /dev/disk/by-id/virtio-store1, nodes: [n1]%s }
                """
                    .formatted(first, second))
            .with(ENGINE);
    stack
        .node("n1")
        .disk("/dev/vdb", size)
        .link("/dev/disk/by-id/virtio-store1", "/dev/vdb")
        .partition("/dev/vdb1", "500M", "p0", "/dev/vdb")
        .partition("/dev/vdb2", "522M", "p1", "/dev/vdb");
    return stack;
  }

  private static Finding finding(Stack stack) {
    assertThat(ENGINE.plan(stack.context())).isEmpty();
    assertThat(ENGINE.check(stack.context())).hasSize(1);
    return ENGINE.check(stack.context()).getFirst();
  }

  @Test
  void movesTheEndIntoTheRoomBehindIt() {
    Stack stack = disk("2G", ", size: 500M", ", size: 1G");
    assertThat(ENGINE.check(stack.context())).isEmpty();
    assertThat(ENGINE.sizeGrown(stack.layer("p1"), N1, stack.context()))
        .contains(Size.mebibytes(1024));
    Golden.check("disk/grow.txt", Stack.text(ENGINE.plan(stack.context())));
  }

  @Test
  void takesWhatALargerDiskHas() {
    Stack stack = disk("2G", ", size: 500M", "");
    // the table's copy takes the last MiB
    assertThat(ENGINE.sizeGrown(stack.layer("p1"), N1, stack.context()))
        .contains(Size.mebibytes(2048 - 501 - 1));
    assertThat(Stack.ids(ENGINE.plan(stack.context()))).containsExactly("p1/grow@n1");
  }

  @Test
  void leavesAloneWhatTakesAllAlready() {
    Stack stack = disk("1G", ", size: 500M", "");
    assertThat(ENGINE.plan(stack.context())).isEmpty();
    assertThat(ENGINE.check(stack.context())).isEmpty();
  }

  @Test
  void refusesWhereAnotherPartitionLiesBehindIt() {
    assertThat(finding(disk("2G", ", size: 600M", ", size: 522M")))
        .isEqualTo(
            Finding.error(Code.DISK_NO_SPACE_TO_GROW)
                .at(Location.on(new NodeName("n1"), new LayerName("p0")))
                .saw(
                    "the next partition is p1 (/dev/vdb2, 522 MiB): the size is 500 MiB, and can be"
                        + " at most 500 MiB",
                    "600 MiB")
                .because(
                    "A partition can grow only into free space directly after it; Cairn does not"
                        + " move partitions.",
                    "Declare at most 500 MiB, or move the layer that needs more space to another"
                        + " disk."));
  }

  @Test
  void refusesToMakeOneSmaller() {
    assertThat(finding(disk("1G", ", size: 400M", "")).code()).isEqualTo("DISK-04");
  }
}

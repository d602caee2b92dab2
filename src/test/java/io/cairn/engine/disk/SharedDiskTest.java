package io.cairn.engine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A disk of 10 GiB whose first partition is the system's. */
class SharedDiskTest {
  private static final DiskEngine ENGINE = new DiskEngine();
  private static final String DISK = "/dev/disk/by-id/virtio-a";
  private static final String TABLE = "disk:table:" + DISK;
  private static final String ROOT = "gpt 1 0fc63daf-8483-4772-8e79-3d69d8477de4 root\n";
  private static final String OWN = "gpt 2 " + PartitionTable.OWN_TYPE + " data\n";

  private static Stack node(String name, String size, String table) {
    Stack stack =
        Stack.of(
                """
                %2$s: { type: partition, over: %1$s, nodes: [n1]%3$s }
                system: { type: partition, existing: true, over: %1$s, number: 1, nodes: [n1] }
                """
                    .formatted(DISK, name, size.isEmpty() ? "" : ", size: " + size))
            .with(new ExistingPartitions())
            .with(ENGINE);
    stack
        .node("n1")
        .disk("/dev/vdb", "10G")
        .link(DISK, "/dev/vdb")
        .partition("/dev/vdb1", "4G", "root", "/dev/vdb")
        .link(DISK + "-part1", "/dev/vdb1")
        .reply(TABLE, table);
    return stack;
  }

  private static List<String> codes(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(Finding::code).toList();
  }

  private static List<Step> destroy(Stack stack, String layer) {
    return ENGINE.destroy(stack.layer(layer), stack.destroying(layer).context());
  }

  @Test
  void addsAndDeletesItsOwnPartition() {
    Stack stack = node("data", "2G", ROOT);
    assertThat(codes(stack)).isEmpty();
    List<Step> steps = new ArrayList<>(ENGINE.plan(stack.context()));
    stack.node("n1").partition("/dev/vdb2", "2G", "data", "/dev/vdb").reply(TABLE, ROOT + OWN);
    assertThat(ENGINE.plan(stack.context())).isEmpty();
    steps.addAll(destroy(stack, "data"));
    Golden.check("disk/shared.txt", Stack.text(steps));
  }

  @Test
  void countsOnlyTheSpaceBehindTheLastPartition() {
    Stack stack = node("data", "", ROOT);
    assertThat(ENGINE.size(stack.layer("data"), new NodeName("n1"), stack.context()))
        .contains(Size.mebibytes(6142));
    assertThat(codes(node("data", "6142M", ROOT))).isEmpty();
    assertThat(codes(node("data", "6143M", ROOT))).containsExactly("DISK-03");
  }

  @Test
  void neverTakesAPartitionForItsOwnByTheNameAlone() {
    Stack stack = node("root", "4G", ROOT);
    assertThat(codes(stack)).containsExactly("DISK-11");
    assertThat(destroy(stack, "root")).isEmpty();
  }

  @Test
  void growsOnlyAPartitionOfItsOwnType() {
    assertThat(ENGINE.plan(node("root", "5G", ROOT).context())).isEmpty();
    Stack stack = node("data", "3G", ROOT + OWN);
    stack.node("n1").partition("/dev/vdb2", "2G", "data", "/dev/vdb");
    assertThat(Stack.text(ENGINE.plan(stack.context())))
        .contains("partition 2 of " + DISK + " is data, and was created by Cairn");
  }

  @Test
  void destroyIsRefusedIfExistingWasForgotten() {
    Stack stack = Stack.of("home: { type: partition, over: " + DISK + ", nodes: [n1] }\n");
    stack
        .with(ENGINE)
        .node("n1")
        .disk("/dev/vdb", "10G")
        .link(DISK, "/dev/vdb")
        .partition("/dev/vdb1", "4G", "home", "/dev/vdb");
    assertThat(ENGINE.undeclaredIn(stack.layer("home"), stack.context())).isEmpty();
    stack.node("n1").partition("/dev/vdb2", "4G", "root", "/dev/vdb");
    assertThat(ENGINE.undeclaredIn(stack.layer("home"), stack.context()))
        .containsExactly("/dev/vdb2 on n1");
  }

  @Test
  void refusesAnMbrAnUnreadableTableAndFirmwareRaid() {
    assertThat(codes(node("data", "1G", "dos 1 0x83 \n"))).containsExactly("DISK-10");
    assertThat(codes(node("data", "1G", ""))).containsExactly("DISK-10");
    Stack stack = node("data", "1G", ROOT);
    stack.node("n1").signature("/dev/vdb", "isw_raid_member");
    assertThat(codes(stack)).containsExactly("DISK-10");
  }

  @Test
  void finishesWithAPartitionThatOnlyTheTableHas() {
    Stack stack = node("data", "2G", ROOT + OWN);
    assertThat(ENGINE.plan(stack.context()))
        .extracting(Step::why)
        .containsExactly("its creation was interrupted");
    assertThat(Stack.ids(destroy(stack, "data"))).containsExactly("data/delete@n1");
  }

  @Test
  void aMissingExistingPartitionIsAnErrorOnlyIfALayerNeedsIt() {
    String partition =
        "p: { type: partition, existing: true, over: /dev/nvme0n1, number: 3, nodes: [n1] }\n";
    assertThat(missing(partition)).isEqualTo(Finding.Severity.WARNING);
    assertThat(missing(partition + "vg: { type: vg, over: p }\n"))
        .isEqualTo(Finding.Severity.ERROR);
  }

  private static Finding.Severity missing(String layers) {
    ExistingPartitions engine = new ExistingPartitions();
    Stack stack = Stack.of(layers).with(engine);
    stack.node("n1");
    assertThat(engine.states(stack.context()).getFirst().detail()).isEqualTo("no /dev/nvme0n1p3");
    return engine.check(stack.context()).getFirst().severity();
  }
}

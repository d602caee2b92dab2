package io.cairn.engine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SharedLunsTest {
  private static final String LUN = "wwn-0x600a098038303053453f463045727a41";

  private static Stack pair(String first, String second) {
    Stack stack = Stack.of("r0: { type: drbd, over: /dev/sdb, nodes: [n1, n2] }");
    stack.node("n1").disk("/dev/sdb", "1G").link("/dev/disk/by-id/" + first, "/dev/sdb");
    stack.node("n2").disk("/dev/sdb", "1G").link("/dev/disk/by-id/" + second, "/dev/sdb");
    return stack;
  }

  private static List<String> findings(Stack stack) {
    return DiskRules.of(stack.context()).stream()
        .map(it -> it.severity() + " " + it.code())
        .toList();
  }

  @Test
  void refusesOneLunForBothReplicas() {
    assertThat(findings(pair(LUN, LUN))).containsExactly("ERROR DISK-13");
    assertThat(findings(pair(LUN, LUN.replace("wwn-0x", "dm-uuid-mpath-3"))))
        .containsExactly("ERROR DISK-13");
    assertThat(findings(pair(LUN, LUN.replace("a41", "a42")))).isEmpty();
  }

  @Test
  void onlyWarnsAClusterThatIsBuilt() {
    Stack stack = pair(LUN, LUN);
    List.of("n1", "n2").forEach(node -> stack.node(node).signature("/dev/sdb", "drbd"));
    assertThat(findings(stack)).containsExactly("WARNING DISK-13");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "virtio-data",
        "scsi-0QEMU_QEMU_HARDDISK_drive-scsi1",
        "wwn-0x5000000000000000",
        "wwn-0x6000c29038303053453f463045727a41"
      })
  void acceptsNamesThatSeparateDisksShare(String name) {
    assertThat(findings(pair(name, name))).isEmpty();
  }
}

package io.cairn.engine.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Putting a floating IP back restarts nothing that requires it. */
final class FloatingIpRestoreTest {
  @Test
  void addsTheAddressUnderTheActiveUnit(@TempDir Path root) throws IOException {
    FakePrograms node = node(root, "active").with("arping", "");
    assertThat(start(node)).isEmpty();
    assertThat(node.calls())
        .noneMatch(call -> call.matches("systemctl (re)?start.*"))
        .containsSubsequence(
            "arping -D -q -c 1 -w 1 -I br0 10.1.0.30",
            "ip address replace 10.1.0.30/24 dev br0",
            "setsid --fork arping -U -q -c 5 -I br0 10.1.0.30");
  }

  @Test
  void leavesItToAnotherHostThatHasIt(@TempDir Path root) throws IOException {
    FakePrograms node = node(root, "active").with("arping", "exit 1");
    assertThat(start(node)).startsWith("another host answers").endsWith("exit 1");
    assertThat(node.calls()).noneMatch(call -> call.startsWith("ip "));
  }

  @Test
  void startsAnInactiveUnit(@TempDir Path root) throws IOException {
    FakePrograms node = node(root, "inactive");
    assertThat(start(node)).isEmpty();
    assertThat(node.calls()).last().isEqualTo("systemctl start -- cairn-address-ip.service");
  }

  private static FakePrograms node(Path root, String state) throws IOException {
    return new FakePrograms(root)
        .with("systemctl", "[ $1 != is-active ] || echo " + state)
        .with("ip", "")
        .with("setsid", "")
        .with("journalctl", "");
  }

  private static String start(FakePrograms node) {
    AddressEngine engine = new AddressEngine();
    Stack stack =
        Stack.of(
                """
                r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                data: { type: ext4, over: r0, mount: /srv/data }
                ip:   { type: address, over: data, network: lan, address: 10.1.0.30/24 }
                """)
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(engine);
    return node.run(
        engine.start(stack.layer("ip"), new NodeName("n1"), stack.context()).getFirst());
  }
}

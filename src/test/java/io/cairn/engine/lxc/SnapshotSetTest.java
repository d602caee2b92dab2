package io.cairn.engine.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotSetTest {
  private static final NodeName N1 = new NodeName("n1");

  /** What was taken may be older than the container's present name and address. */
  @Test
  void restoresContainersUnderTheirPresentAddress(@TempDir Path folder) throws Exception {
    Stack stack =
        Stack.of(
                """
                store1: { type: btrfs, over: /dev/disk/by-id/virtio-store1, nodes: [n1], mount: /srv/store1 }
                mysql: { type: lxc, over: store1, image: debian/13, network: lan, address: 10.1.0.20/24 }
                """)
            .with(new LxcEngine());
    Step restore =
        new SnapshotSet((FileSystem) stack.layer("store1"), N1, stack.context())
            .restore(new SnapshotName("good")).stream()
                .filter(step -> step.id().equals("store1/restore-good@n1"))
                .findFirst()
                .orElseThrow();
    String script =
        restore.commands().stream().map(Command::shown).collect(Collectors.joining("\n"));
    assertThat(script).contains("again mysql 10.1.0.20");
    Path file = Files.writeString(folder.resolve("script"), script);
    assertThat(new ProcessBuilder("dash", "-n", file.toString()).inheritIO().start().waitFor())
        .isZero();
  }
}

package io.cairn.engine.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The restore of a Btrfs layer's snapshot, on a real Btrfs of 160 MiB. */
class BtrfsRestoreTest {
  private static final String LAYER =
      "data: { type: btrfs, over: /dev/disk/by-id/virtio-data, nodes: [n1], mount: /mnt/data }\n";

  private final FakePrograms node;

  BtrfsRestoreTest(@TempDir Path directory) {
    node = new FakePrograms(directory);
  }

  /** Without the first guard, which asks for the declared disk. */
  private static String script(Step step) {
    return Stream.concat(
            step.guards().stream().skip(1).map(guard -> guard.test().toShell()),
            step.commands().stream().map(Command::toShell))
        .map(shell -> "(\n" + shell + "\n)\n")
        .collect(Collectors.joining("", "set -eu\n", ""));
  }

  private String run(String scenario) throws IOException {
    Stack stack = Stack.of(LAYER).with(new LxcEngine());
    var set =
        new SnapshotSet((FileSystem) stack.layer("data"), new NodeName("n1"), stack.context());
    SnapshotName name = new SnapshotName("good");
    node.write("create", script(set.create(name)));
    node.write("restore", script(set.restore(name).getFirst()));
    node.write("delete", script(set.delete(name)));
    node.write(
        "test",
        """
        set -eu
        truncate -s 160M disk; mkfs.btrfs --quiet --mixed disk > /dev/null; mount -t tmpfs none /mnt; mkdir /mnt/data; mount -o loop disk /mnt/data
        step() { sh "$1" > said 2>&1 || echo "$1 failed"; }
        """
            + scenario);
    return node.run("cd %s; PATH=$PATH:/usr/sbin unshare --mount sh test".formatted(node.root()));
  }

  @Test
  void replacesTheFilesAndKeepsNoCow() throws IOException {
    assertThat(
            run(
                """
                mkdir /mnt/data/images; chattr +C /mnt/data/images; head -c 90M /dev/zero > /mnt/data/images/disk; echo old > /mnt/data/file
                step create; echo new > /mnt/data/file; touch /mnt/data/added; step restore
                ls /mnt/data; cat /mnt/data/file; stat -c %s /mnt/data/images/disk; lsattr /mnt/data/images/disk | cut -d ' ' -f 1 | tr -d -
                step delete; ls -A /mnt/data/.cairn/snapshots/data | cut -c 1-14
                """))
        .isEqualTo("file\nimages\nold\n94371840\nC\nbefore-restore\n");
  }

  @Test
  void replacesNothingWhenTheCopyDoesNotFit() throws IOException {
    assertThat(
            run(
                """
                touch /mnt/data/disk; chattr +C /mnt/data/disk; yes | head -c 90M >> /mnt/data/disk; echo old > /mnt/data/file
                step create; echo new > /mnt/data/file; step restore; cat /mnt/data/file; stat -c %s /mnt/data/disk
                """))
        .isEqualTo("restore failed\nnew\n94371840\n");
  }

  @Test
  void leavesAnotherFileSystemAlone() throws IOException {
    assertThat(
            run(
                """
                mkdir /mnt/data/nfs; step create; mount -t tmpfs none /mnt/data/nfs; echo kept > /mnt/data/nfs/file
                step restore; cat said /mnt/data/nfs/file
                """))
        .isEqualTo("restore failed\n/mnt/data/nfs\nkept\n");
  }
}

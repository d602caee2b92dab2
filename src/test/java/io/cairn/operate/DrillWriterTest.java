package io.cairn.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner of a mount point may put links there, and the drill writes as root. */
class DrillWriterTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final String FILE =
      """
      cluster: test
      nodes: { n1: { ssh: root@10.1.0.5 } }
      layers: { data: { type: ext4, over: /dev/disk/by-id/virtio-data, mount: /srv/data } }
      """;

  private final FileSystem data =
      (FileSystem)
          ((ParseResult.Parsed) ClusterFile.parse("test.yaml", FILE))
              .file()
              .cluster()
              .layer(new LayerName("data"));

  @Test
  void followsNoLinkInThePlaceOfItsRecords(@TempDir Path mount) throws Exception {
    Path other = Files.writeString(mount.resolve("other"), "precious");
    Path records = Files.createSymbolicLink(mount.resolve(".cairn-drill-n1"), other);
    run(mount, DrillWriter.begin(data, List.of(NODE)));
    run(mount, DrillWriter.script(data, NODE, 1, Duration.ZERO));
    assertThat(Files.readAllLines(records)).hasSize(10);

    Files.delete(records);
    Files.createSymbolicLink(records, other);
    run(mount, DrillWriter.script(data, NODE, 2, Duration.ZERO));
    assertThat(other).hasContent("precious");
  }

  private static void run(Path mount, String script) throws Exception {
    String text = "mountpoint() { :; }; progress() { :; }; sleep() { :; }\n" + script;
    Process shell =
        new ProcessBuilder("sh", "-c", text.replace("/srv/data", mount.toString())).start();
    assertThat(shell.waitFor()).isZero();
  }
}

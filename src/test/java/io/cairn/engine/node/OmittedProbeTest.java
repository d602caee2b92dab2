package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Engines;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real probe in a scratch system, with a faked systemctl, and a tmpfs in place of ext4. */
final class OmittedProbeTest {
  private static final String NODE =
      """
      mkdir -p /run/systemd/system /etc/systemd/system /usr/local/bin '/srv/a b'
      PATH=/usr/local/bin:$PATH
      fake() { echo "$2" > "/usr/local/bin/$1"; chmod +x "/usr/local/bin/$1"; }
      fake systemctl 'case $2 in is-active) [ ! -e /stopped ] ;; esac'
      unit='/etc/systemd/system/srv-a\\x20b.mount'
      printf '%s\\n' '# Managed by Cairn' Type=ext4 > "$unit"
      mount -t tmpfs -o size=1M more '/srv/a b'
      fill() { head -c 1M /dev/urandom > '/srv/a b/file'; }
      read_only() { mount -o remount,ro '/srv/a b'; }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          :                                             | ''
          touch /stopped                                | down srv-a.x20b.mount
          fill                                          | damaged srv-a.x20b.mount Only 0 KiB are free.*
          read_only                                     | damaged srv-a.x20b.mount /srv/a b is read-only.
          fill; read_only; echo Options=ro >> "$unit"   | ''
          fill; sed -i s/ext4/gfs2/ "$unit"             | ''
          fill; sed -i 1d "$unit"                       | ''
          fake timeout "exit 124"                       | unchecked
          """)
  void reports(String setUp, String expected, @TempDir Path directory) {
    Cluster cluster =
        Stack.of("data: { type: ext4, over: /dev/vdb, nodes: [n1], mount: /srv/data }")
            .context()
            .cluster();
    String probe =
        OmittedLayerHealth.probe(
            new NodeName("n1"), cluster, new Engines(List.of(new FileSystemEngine())));

    assertThat(new ScratchRoot(directory).run(NODE + setUp + "\n" + probe).strip())
        .matches(expected.isEmpty() ? "" : "undeclared-" + expected);
  }
}

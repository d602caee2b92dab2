package io.cairn.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The package probe with the real dpkg, and the warning that results. */
final class UnfinishedPackagesTest {
  private static final NodeEngine ENGINE = new NodeEngine(List.of());

  private final ScratchRoot root;
  private final Stack stack =
      Stack.file(
              """
              cluster: one
              nodes: { n1: { ssh: admin@n1 } }
              layers: { d: { type: ext4, over: /dev/disk/by-id/virtio-d, mount: /srv/d } }
              """)
          .with(ENGINE);

  UnfinishedPackagesTest(@TempDir Path directory) {
    root = new ScratchRoot(directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "build nginx 1; dpkg --unpack $deb",
        "echo nginx preinst > /tmp/interrupt; installed nginx 1",
        "echo nginx postinst > /tmp/interrupt; installed nginx 1",
        "installed nginx 1; echo nginx postrm > /tmp/interrupt; dpkg --remove nginx"
      })
  void namesThePackageThatTheRepairWouldTouch(String interruption) throws IOException {
    assertThat(warnings(surveyAfter(interruption))).containsExactly("dpkg has not finished nginx");
  }

  @Test
  void ignoresInstalledAndRemovedPackages() throws IOException {
    assertThat(warnings(surveyAfter("installed nginx 1; dpkg --remove nginx"))).isEmpty();
  }

  @Test
  void shortensALongList() throws IOException {
    String reply = surveyAfter("for n in 1 2 3 4 5 6 7; do build p$n 1; dpkg --unpack $deb; done");

    assertThat(warnings(reply))
        .containsExactly("dpkg has not finished p1, p2, p3, p4, p5 and 2 more");
  }

  @Test
  void leavesAReleaseUpgradeToItsOwnWarning() {
    assertThat(warnings("release unfinished\nunfinished libc6\n")).isEmpty();
  }

  private String surveyAfter(String commands) throws IOException {
    String probe =
        ENGINE.probes(stack.context().cluster(), new NodeName("n1")).stream()
            .filter(each -> each.name().equals(NodeProbes.CANDIDATES))
            .findFirst()
            .orElseThrow()
            .script();
    return root.run(
        String.join(
            "\n",
            Files.readString(Path.of("src/test/resources/operate/debian-12.sh")),
            "set +eu; { " + commands + "; } > /dev/null 2>&1",
            SharedQuery.PACKAGES.script() + "; shared_packages_exit=$?",
            probe));
  }

  private List<String> warnings(String reply) {
    stack.node("n1").reply(NodeProbes.CANDIDATES, reply);
    return ENGINE.check(stack.context()).stream()
        .filter(finding -> finding.code().equals("NODE-47"))
        .map(Finding::seen)
        .toList();
  }
}

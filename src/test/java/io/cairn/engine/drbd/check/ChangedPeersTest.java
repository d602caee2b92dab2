package io.cairn.engine.drbd.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.shell.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangedPeersTest {
  private static final String CLUSTER =
      """
      cluster: trio
      nodes:
        near1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        near2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
        far:   { ssh: root@10.1.0.7, address: 10.0.254.3 }
        other: { ssh: root@10.1.0.8, address: 10.0.254.4 }
      networks:
        replication: { subnet: 10.0.254.0/24, interface: eth1 }
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        r0: { type: drbd, over: /dev/disk/by-id/virtio-store, %s }
      """;

  /** A resource of near1, near2 and far. */
  private static final List<String> TRIO =
      List.of(
          file("r0-lower", 0, own("near1", 1), own("near2", 2))
              + file("r0", 1, shared("near1"), own("far", 3)),
          file("r0-lower", 0, own("near1", 1), own("near2", 2))
              + file("r0", 1, shared("near2"), own("far", 3)),
          file("r0", 1, shared("near1"), own("far", 3)),
          "");

  /** A resource of near1 and near2. */
  private static final List<String> PAIR =
      List.of(
          file("r0", 0, own("near1", 1), own("near2", 2)),
          file("r0", 0, own("near1", 1), own("near2", 2)),
          "",
          "");

  private static String file(String resource, int minor, String one, String other) {
    return """
    file aa11 /etc/drbd.d/%1$s.res
    | # Managed by Cairn. Changes here are overwritten; change the cluster file.
    | resource %1$s {
    | %2$s
    | %3$s
    | }
    """
        .formatted(resource, one, other)
        .replace("DEVICE", "/dev/drbd%d minor %d".formatted(minor, minor))
        .replace("PORT", Integer.toString(7788 + minor));
  }

  private static String own(String node, int address) {
    return "on %s { device DEVICE; disk \"/dev/disk/by-id/virtio-store\"; address ipv4 10.0.254.%d:PORT; }"
        .formatted(node, address);
  }

  private static String shared(String node) {
    return "on %s { device DEVICE; disk /dev/drbd0; address ipv4 10.0.254.9:PORT; }"
        .formatted(node);
  }

  private static Stack nodes(String cluster, List<String> files) {
    Stack stack = Stack.file(cluster).with(new DrbdEngine());
    List<String> names =
        stack.context().cluster().nodes().keySet().stream().map(Object::toString).toList();
    for (int i = 0; i < names.size(); i++) {
      stack
          .node(names.get(i))
          .reply(DrbdFacts.PROC_PROBE, new Reply(3, "", ""))
          .reply(DrbdFacts.NODE_PROBE, "module 8.4.11\nutils 9.22.0\nstock disabled\n")
          .reply(DrbdFacts.FILES_PROBE, files.get(i))
          .reply("drbd:r0-lower", "device /dev/vdb 1073741824\n")
          .reply("drbd:r0", "device /dev/vdb 1073741824\n");
    }
    return stack;
  }

  private static List<Finding> findings(Stack stack) {
    return new DrbdEngine()
        .check(stack.context()).stream().filter(f -> f.code().equals("DRBD-40")).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes: [near1, near2]",
        "nodes: [near1, far]",
        "nodes: [far, near1]",
        "nodes: [near2, other]",
        "nodes: [near1, near2, other], address: 10.0.254.9",
        "nodes: [near1, other, far], address: 10.0.254.9",
        "nodes: [near1, far, near2], address: 10.0.254.9",
        "nodes: [far, near1, near2], address: 10.0.254.9"
      })
  void resourceOfThreeNodesIsNotTouchedForOthers(String declared) {
    Stack stack = nodes(CLUSTER.formatted(declared), TRIO);
    assertThat(findings(stack)).hasSize(1);
    assertThat(new DrbdEngine().plan(stack.context()))
        .extracting(Step::subject)
        .doesNotHaveAnyElementsOfTypes(Subject.OfLayer.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes: [near1, near2, far], address: 10.0.254.9",
        "nodes: [near1, near2, far], address: 10.0.254.10",
        "nodes: [near2, near1, far], address: 10.0.254.9"
      })
  void theSameThreeNodesAreNoOthers(String declared) {
    assertThat(findings(nodes(CLUSTER.formatted(declared), TRIO))).isEmpty();
  }

  @Test
  void resourceOfTwoNodesIsNotTouchedForAnother() {
    Stack stack = nodes(CLUSTER.formatted("nodes: [near1, other]"), PAIR);
    assertThat(findings(stack))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.place()).isEqualTo("r0 on near1");
              assertThat(finding.seen()).endsWith("names near1 and near2");
            });
    assertThat(findings(nodes(CLUSTER.formatted("nodes: [near2, near1]"), PAIR))).isEmpty();
  }

  @Test
  void nodeWithAnotherNameAndTheSameAddressIsTheSame() {
    String renamed = CLUSTER.formatted("nodes: [near1, second]").replace("near2:", "second:");
    assertThat(findings(nodes(renamed, PAIR))).isEmpty();
  }
}

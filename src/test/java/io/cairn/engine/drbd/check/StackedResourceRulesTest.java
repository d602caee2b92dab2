package io.cairn.engine.drbd.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.FakeLayerEngine;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.drbd.Nodes;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackedResourceRulesTest {
  private static final String CLUSTER =
      """
      cluster: trio
      nodes:
        near1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        near2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
        far:   { ssh: root@10.1.0.7, address: 10.0.254.3 }
      networks:
        replication: { subnet: 10.0.254.0/24, interface: eth1 }
        lan: { subnet: 10.1.0.0/24, interface: eth0 }
      layers:
        vg:   { type: vg, over: /dev/disk/by-id/virtio-store }
        data: { type: lv, over: vg, size: 1G }
        r0:   { type: drbd, over: data, nodes: [near1, near2, far], ADDRESS prefer: near1 }
        files: { type: ext4, over: r0, mount: /srv/files }
      """;

  /** Volumes of 1 GiB that are declared to have so much. */
  private record Volumes(Size declared) implements FakeLayerEngine, BlockProvider {
    @Override
    public String name() {
      return "lvm";
    }

    @Override
    public boolean owns(Layer layer) {
      return layer instanceof VolumeGroup || layer instanceof LogicalVolume;
    }

    @Override
    public List<Probe> probes(Cluster cluster, NodeName node) {
      return List.of();
    }

    @Override
    public List<Step> plan(Context context) {
      return List.of();
    }

    @Override
    public Optional<DevicePath> device(Layer layer, NodeName node, Context context) {
      return Optional.of(new DevicePath("/dev/mapper/vg-data"));
    }

    @Override
    public Optional<Size> size(Layer layer, NodeName node, Context context) {
      return Optional.of(Size.mebibytes(1024));
    }

    @Override
    public Optional<Size> sizeGrown(Layer layer, NodeName node, Context context) {
      return Optional.of(declared);
    }

    @Override
    public List<LayerState> states(Context context) {
      return List.of();
    }
  }

  private static Context built(Size declared, String files, String lower) {
    Stack stack =
        Stack.file(CLUSTER.replace("ADDRESS", "address: 10.0.254.9,"))
            .with(new DrbdEngine())
            .with(new FileSystemEngine())
            .with(new Volumes(declared));
    for (String node : List.of("near1", "near2", "far")) {
      stack
          .node(node)
          .reply(DrbdFacts.PROC_PROBE, new Reply(3, "", ""))
          .reply(DrbdFacts.NODE_PROBE, "module 8.4.11\nutils 9.22.0\nstock disabled\n")
          .reply(DrbdFacts.FILES_PROBE, files)
          .reply("drbd:r0-lower", lower)
          .reply("drbd:r0", "absent\n");
    }
    return stack.context();
  }

  private static List<Finding> findings(Context context, String code) {
    return new DrbdEngine()
        .check(context).stream().filter(finding -> finding.code().equals(code)).toList();
  }

  /** As it is written for a resource of two nodes, or of three, with these disks. */
  private static String ends(String nearDisk, String other, String otherDisk) {
    return """
    file aa11 /etc/drbd.d/r0.res
    | # Managed by Cairn. Changes here are overwritten; change the cluster file.
    | resource r0 {
    |   on near1 {
    |     device /dev/drbd0 minor 0;
    |     disk %1$s;
    |     meta-disk internal;
    |     address ipv4 10.0.254.1:7788;
    |   }
    |   on %2$s {
    |     device /dev/drbd0 minor 0;
    |     disk %3$s;
    |     meta-disk internal;
    |     address ipv4 10.0.254.2:7788;
    |   }
    | }
    """
        .formatted(nearDisk, other, otherDisk);
  }

  private static final String PAIR = ends("/dev/mapper/vg-data", "near2", "/dev/mapper/vg-data");

  @ParameterizedTest
  @ValueSource(
      strings = {
        Nodes.JUST_CREATED,
        "device /dev/dm-3 1073741824\nunreadable it is in use\n",
        "device /dev/dm-3 1073741824\n",
        "absent\n"
      })
  void resourceThatIsBuiltOnTwoNodesIsNotTouchedForAThird(String disk) {
    Context context = built(Size.mebibytes(1024), PAIR, disk);
    assertThat(new DrbdEngine().check(context))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.code()).isEqualTo("DRBD-17");
              assertThat(finding.place()).isEqualTo("r0 on near1 and near2");
              assertThat(finding.correction())
                  .contains(
                      "\"Add a third replica\"",
                      "r0: { type: drbd, over: data, nodes: [near1, near2] }",
                      "r0-all: { type: drbd, over: { near1: r0, near2: r0, far: data }, address: 10.0.254.9 }",
                      "files: over: r0-all instead of r0");
            });
    assertThat(new DrbdEngine().plan(context))
        .extracting(Step::subject)
        .doesNotHaveAnyElementsOfTypes(Subject.OfLayer.class);
  }

  @Test
  void resourceOfThreeNodesLiesOverAnotherOnThePair() {
    String files = ends("/dev/drbd1", "far", "/dev/mapper/vg-data");
    assertThat(findings(built(Size.mebibytes(1024), files, Nodes.JUST_CREATED), "DRBD-17"))
        .isEmpty();
  }
}

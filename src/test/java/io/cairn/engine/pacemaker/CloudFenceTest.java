package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.FileText;
import io.cairn.contract.FencePeer;
import io.cairn.contract.Stack;
import io.cairn.engine.drbd.command.FencePeerHandlers;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Fence;
import io.cairn.graph.node.ProvisionedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Machines of a cloud have no board: the cloud cuts their power. */
class CloudFenceTest {
  private static final String FILE =
      """
      cluster: shop
      provider: { openstack: { cloud: shop, image: debian-13, flavor: m1.small, fence: cairn } }
      nodes: { web1: { disks: { www: 2G } }, web2: { disks: { www: 2G } } }
      failover: automatic
      layers: { r0: { type: drbd, over: /dev/disk/by-id/virtio-www, prefer: web1 } }
      """;

  private static ProvisionedNode made(String address, String server) {
    return new ProvisionedNode(
        "debian@" + address,
        IpAddress.parse(address).orElseThrow(),
        Map.of(),
        Optional.of(
            new Fence(
                "https://cloud.example.com:5000/v3",
                "cairn",
                new Fence.Protocol.OpenStack("shop", "Default", "Default", server))),
        List.of());
  }

  private static Cluster cluster() {
    return switch (ClusterFile.parse(
        "test.yaml",
        new FileText(FILE, StandardCharsets.UTF_8),
        Map.of(
            new NodeName("web1"), made("10.20.0.11", "795b006f-a89a-46c2-9532-600daf497ee6"),
            new NodeName("web2"), made("10.20.0.12", "a438849c-a598-4ea1-bdc6-95efb845ea93")))) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems.toString());
    };
  }

  @Test
  void fencePeerHandlerOfAGfs2PairWaitsForTheCloud() throws IOException {
    Stack stack =
        Stack.file(
            Files.readString(Path.of("src/test/resources/cloud/a4-gfs2.yaml")),
            Map.of(
                new NodeName("drbd0"),
                made("10.20.0.11", "first"),
                new NodeName("drbd1"),
                made("10.20.0.12", "second")));
    var handlers = new FencePeerHandlers((Drbd) stack.layer("r0"), stack.context().cluster());
    assertThat(handlers.with(Optional.empty()))
        .hasValue(
            "  handlers {\n    fence-peer \"/bin/sh %s r0 drbd0 drbd1 both 270\";\n  }\n"
                .formatted(FencePeer.SCRIPT));
  }

  @Test
  void asksTheCloudForThatVeryMachine() {
    Cluster cluster = cluster();
    NodeName node = new NodeName("web1");
    Golden.check(
        "decides/machines-of-a-cloud.txt",
        FenceDevice.of(node, cluster).getFirst().question()
            + "\n\n"
            + new Cib(new Members(cluster), OperationTimeouts.USUAL, OmittedResources.NONE)
                .configuration()
                .text());
  }
}

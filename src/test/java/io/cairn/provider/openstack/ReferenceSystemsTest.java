package io.cairn.provider.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.InstanceNic;
import io.cairn.graph.node.InstanceSpec;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.ProvisionedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that build the cloud reference systems in an empty project. */
class ReferenceSystemsTest {
  @ParameterizedTest
  @ValueSource(strings = {"a4-drbd", "a4-gfs2", "a4-gluster"})
  void plansWhatTheFileDeclares(String name) throws IOException {
    Project project =
        new Project(Files.readString(Path.of("src/test/resources/cloud", name + ".yaml")));
    List<CloudStep> steps = new ArrayList<>(project.steps(Map.of(), 40));
    steps.addAll(project.ports().attach(Project.CLIENT));
    Golden.check("cloud/" + name + ".txt", String.join("\n", Project.commands(steps)) + "\n");
  }

  @Test
  void glusterServersAndClientsHaveTheAddressesOfTheirPorts() throws IOException {
    String file = Files.readString(Path.of("src/test/resources/cloud/a4-gluster.yaml"));
    Map<NodeName, ProvisionedNode> made = new HashMap<>();
    for (Node node : new Project(file).cluster().nodes().values()) {
      made.put(node.name(), instance(node, 100 + made.size()));
    }
    Cluster cluster = Stack.file(file, made).context().cluster();
    assertThat(cluster.node(new NodeName("gluster-00")).addresses())
        .map(IpAddress::toString)
        .containsExactly("192.168.25.3", "203.0.113.100", "192.168.50.100");
    assertThat(cluster.node(new NodeName("webHead1")).addresses())
        .map(IpAddress::toString)
        .containsExactly("192.168.50.105", "203.0.113.105");
  }

  private static ProvisionedNode instance(Node node, int host) {
    InstanceSpec spec = node.machine().orElseThrow();
    Map<String, DevicePath> disks = new HashMap<>();
    spec.disks().keySet().forEach(disk -> disks.put(disk, DiskBus.VIRTIO.path("volume" + host)));
    return new ProvisionedNode(
        "debian@203.0.113." + host,
        IpAddress.parse("192.168.50." + host).orElseThrow(),
        disks,
        Optional.empty(),
        spec.address().stream().map(ip -> new InstanceNic(ip, "fa:16:3e:00:00:01", 1450)).toList());
  }
}

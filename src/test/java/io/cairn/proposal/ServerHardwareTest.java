package io.cairn.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.network.NicAddress;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Network;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ServerHardwareTest {
  private static BlockDevices.Device disk(String path) {
    return new BlockDevices.Device(
        path,
        Size.mebibytes(1024),
        "disk",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.of("same serial"),
        List.of(),
        BlockDevices.Access.READ_WRITE,
        BlockDevices.Medium.SOLID,
        Optional.empty(),
        Optional.empty());
  }

  private static List<ServerDisk> disks(String linkOfSecond) {
    Stack stack = Stack.of("data: { type: ext4, over: /dev/sdb, mount: /srv/data }");
    stack.node("n1");
    NodeFacts bare = stack.context().facts(new NodeName("n1")).orElseThrow();
    BlockDevices blocks =
        new BlockDevices(
            List.of(disk("/dev/sdb"), disk("/dev/sdc")),
            Map.of("/dev/disk/by-id/scsi-1", "/dev/sdb", linkOfSecond, "/dev/sdc"));
    return ServerDisk.of(new NodeFacts(bare.system(), blocks, bare.mounts(), Map.of()));
  }

  @Test
  void twoPathsToOneLunAreNoFreeDisks() {
    assertThat(disks("/dev/disk/by-path/fc-2"))
        .hasSize(2)
        .allMatch(disk -> disk.taken().orElse("").contains("multipath-tools"));
  }

  @Test
  void twoVolumesWithTheSerialNumberOfTheirControllerAreFree() {
    assertThat(disks("/dev/disk/by-id/scsi-2")).map(ServerDisk::isFree).containsExactly(true, true);
  }

  private static Server server(int number, String nic) {
    Subnet address = Subnet.parse("10.0.254." + number + "/30").orElseThrow();
    return new Server(
        new NodeName("n" + number),
        SshTarget.parse("root@10.1.0." + number).orElseThrow(),
        disks("/dev/disk/by-id/scsi-2"),
        List.of(new NicAddress(nic, address, Optional.empty(), Optional.empty())),
        Optional.empty());
  }

  @Test
  void differentNicNamesGiveAValidFile() {
    List<Server> servers = List.of(server(1, "eno2"), server(2, "enp5s0"));
    String text =
        Proposal.text(
            servers,
            new Proposal.Answers(
                "test",
                ReplicationNetwork.among(servers).stream().findFirst(),
                "/srv/data",
                false));
    Network network = Stack.file(text).context().cluster().network(new NetworkName("replication"));
    assertThat(servers)
        .map(server -> network.carrierOn(server.name()).text())
        .containsExactly("eno2", "enp5s0");
  }
}

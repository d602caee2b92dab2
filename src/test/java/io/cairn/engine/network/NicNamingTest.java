package io.cairn.engine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.engine.network.netplan.Netplan;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.InstanceNic;
import io.cairn.graph.node.ProvisionedNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A cloud instance with ports in two secondary networks; the second of them was found first. */
class NicNamingTest {
  private static final String FILE =
      """
      cluster: test
      provider: { openstack: { cloud: shop, image: debian-13, flavor: m1.small, subnet: 10.1.0.0/24 } }
      nodes: { n1: { disks: { a: 1G } } }
      networks:
        front: { subnet: 10.2.0.0/24, interface: front0 }
        back: { subnet: 10.3.0.0/24, interface: back0 }
      layers: { data: { type: ext4, over: /dev/disk/by-id/virtio-a, mount: /srv/data } }
      """;

  private static final String CLOUD_INIT =
      """
      network:
        version: 2
        ethernets:
          ens3:
            match: { macaddress: "02:00:00:00:00:02" }
            set-name: ens3
            dhcp4: true
      """;

  private static final List<InstanceNic> NICS =
      List.of(
          new InstanceNic(ip("10.2.0.9"), "02:00:00:00:00:04", 1450),
          new InstanceNic(ip("10.3.0.9"), "02:00:00:00:00:03", 1450));

  private static IpAddress ip(String text) {
    return IpAddress.parse(text).orElseThrow();
  }

  private static Stack instance(List<InstanceNic> nics, String... links) {
    ProvisionedNode made =
        new ProvisionedNode("debian@203.0.113.5", ip("10.1.0.5"), Map.of(), Optional.empty(), nics);
    Stack stack = Stack.file(FILE, Map.of(new NodeName("n1"), made)).with(NetworkdNodes.ENGINE);
    List<String> all = Stream.concat(Stream.of("ens3 10.1.0.5/24"), Stream.of(links)).toList();
    NetworkdNodes.links(stack.node("n1"), "ens3", all.toArray(String[]::new));
    NetworkdNodes.files(
        stack.node("n1"), "with netplan", Map.of("/etc/netplan/50-cloud-init.yaml", CLOUD_INIT));
    return stack;
  }

  private static List<Step> plan(Stack stack) {
    assertThat(NetworkdNodes.findings(stack)).isEmpty();
    return NetworkdNodes.ENGINE.plan(stack.context());
  }

  @Test
  void namesEachNicByItsMacAddressAndGivesItTheAddressAndMtuOfItsPort() {
    List<Step> plan = plan(instance(NICS, "ens7", "ens8"));
    Map<String, String> files = NetworkdNodes.written(plan, "n1");
    Golden.check(
        "network/nic-naming.txt",
        Stack.text(plan.subList(0, 2))
            + files.get(Netplan.OWN + "front.yaml")
            + files.get(Netplan.OWN + "back.yaml"));
    assertThat(plan.get(2).needs())
        .containsAll(plan.get(0).provides())
        .containsAll(plan.get(1).provides());
  }

  @Test
  void plansNothingOnceTheNicsAreNamedAndConfigured() {
    List<Step> first = plan(instance(NICS, "ens7", "ens8"));
    Stack stack = instance(NICS, "back0 10.3.0.9/24 mtu=1450", "front0 10.2.0.9/24 mtu=1450");
    NetworkdNodes.files(stack.node("n1"), "with netplan", NetworkdNodes.written(first, "n1"));
    assertThat(Stack.text(plan(stack))).contains("Name=front0").doesNotContain("ip link");

    stack.node("n1").filesOf(first.subList(0, 2), "n1");
    assertThat(plan(stack)).isEmpty();
  }

  @Test
  void aNetworkWithoutAnAttachedPortIsLeftAlone() {
    assertThat(plan(instance(List.of()))).isEmpty();
  }

  @Test
  void refusesToConfigureAnotherNicOfTheDeclaredName() {
    assertThat(NetworkdNodes.findings(instance(NICS, "front0", "ens8")))
        .containsExactly(
            "ERROR NET-04 n1: network front: the NIC of the instance's port is ens8, and another interface is called front0");
  }

  @Test
  void reportsAPortThatTheKernelHasNotFound() {
    assertThat(NetworkdNodes.findings(instance(NICS, "ens7")))
        .containsExactly(
            "ERROR NET-01 n1: network front: no NIC with the MAC address 02:00:00:00:00:04");
  }

  @Test
  void refusesToRenameANicInUse() {
    assertThat(NetworkdNodes.findings(instance(NICS, "ens7 10.9.0.1/24", "ens8")))
        .containsExactly(
            "ERROR NET-04 n1: network back: the NIC of the instance's port is ens7, and it is in use");
  }
}

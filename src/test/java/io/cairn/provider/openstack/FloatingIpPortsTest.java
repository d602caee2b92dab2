package io.cairn.provider.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.Cluster;
import io.cairn.graph.MacAddress;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.node.Provider;
import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Addresses that the file names, against the ports that the cloud has. */
class FloatingIpPortsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static Cluster cluster(String address) {
    String text =
        """
        cluster: shop
        provider: { openstack: { cloud: shop, image: debian-13, flavor: m1.small, external: public } }
        nodes: { web1: { disks: { www: 2G } } }
        networks: { lan: { subnet: 10.20.0.0/24, interface: ens3, bridge: br0 } }
        layers:
          www: { type: ext4, over: /dev/disk/by-id/virtio-www, mount: /srv/www }
        %s\
        """
            .formatted(address);
    return switch (ClusterFile.parse("test.yaml", text)) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems.toString());
    };
  }

  private static String ip(String address, String more) {
    return "  ip: { type: address, over: www, network: lan, address: %s%s }\n"
        .formatted(address, more);
  }

  private static CloudFacts facts(String... rows) {
    Map<String, JsonNode> ports = new LinkedHashMap<>();
    Map<String, JsonNode> floating = new LinkedHashMap<>();
    for (String row : rows) {
      JsonNode read = JSON.readTree(row);
      (read.has("Name") ? ports : floating)
          .put(read.path(read.has("Name") ? "Name" : "ID").asString(), read);
    }
    return new CloudFacts(
        Map.of(Kind.PORT, ports, Kind.FLOATING_IP, floating),
        true,
        List.of(),
        Map.of(
            "cairn-shop-web1",
            JSON.readTree(
                """
                {"allowed_address_pairs": [{"mac_address": "fa:16:3e:f7:48:0b", "ip_address": "10.20.0.30"},
                                           {"mac_address": "fa:16:3e:f7:48:0b", "ip_address": "10.20.0.99"}]}\
                """)));
  }

  private static List<String> commands(String address, CloudFacts facts) {
    Cluster cluster = cluster(address);
    Provider.OpenStack cloud = (Provider.OpenStack) cluster.provider().orElseThrow();
    FloatingIpPorts moving = new FloatingIpPorts(cluster, cloud, facts);
    return List.of(
            moving.reserve(), new InstancePorts(cluster, cloud, facts).steps(), moving.release())
        .stream()
        .flatMap(List::stream)
        .map(step -> String.join(" ", step.command()))
        .toList();
  }

  private static final String MACHINE = "{\"ID\": \"p1\", \"Name\": \"cairn-shop-web1\"}";
  private static final String KEPT = "{\"ID\": \"p2\", \"Name\": \"cairn-shop-10.20.0.30\"}";
  private static final String OUTSIDE =
      """
      {"ID": "f1", "Port": "p2", "Description": "address ip", "Floating IP Address": "203.0.113.70"}\
      """;

  @Test
  void hasNothingToDoWhenAllIsThere() {
    assertThat(commands(ip("10.20.0.30", ", external: true"), facts(MACHINE, KEPT, OUTSIDE)))
        .isEmpty();
  }

  @Test
  void letsAnAddressThroughThatWasAddedLater() {
    assertThat(commands(ip("10.20.0.31", ""), facts(MACHINE)))
        .containsExactly(
            "port create --network cairn-shop --fixed-ip"
                + " subnet=cairn-shop,ip-address=10.20.0.31 --security-group cairn-shop --tag"
                + " cairn-shop cairn-shop-10.20.0.31",
            "port set --allowed-address ip-address=10.20.0.31 cairn-shop-web1");
  }

  /**
   * Neutron lets through what comes from its own card only, else that has to be said as well: also
   * of an address that went from card to card before.
   */
  @ParameterizedTest
  @ValueSource(strings = {"10.20.0.31", "10.20.0.30"})
  void letsAContainerThroughByItsOwnCard(String address) {
    String container =
        "  shop: { type: lxc, over: www, image: debian/13, network: lan, address: %s }\n"
            .formatted(address);
    String card = MacAddress.of(new LayerName("shop"), cluster(container));
    assertThat(commands(container, facts(MACHINE)))
        .contains(
            "port set --allowed-address ip-address="
                + address
                + ",mac-address="
                + card
                + " cairn-shop-web1");
  }

  @Test
  void keepsTheAddressForTheOutsideWhenTheOneWithinChanges() {
    assertThat(commands(ip("10.20.0.31", ", external: true"), facts(MACHINE, KEPT, OUTSIDE)))
        .contains("floating ip set --port cairn-shop-10.20.0.31 f1")
        .doesNotContain("floating ip delete f1");
  }

  @Test
  void takesBackWhatItLetThroughAndNothingElse() {
    assertThat(commands("", facts(MACHINE, KEPT, OUTSIDE)))
        .containsExactly(
            "port unset --allowed-address ip-address=10.20.0.30,mac-address=fa:16:3e:f7:48:0b"
                + " cairn-shop-web1",
            "floating ip delete f1",
            "port delete cairn-shop-10.20.0.30");
  }
}

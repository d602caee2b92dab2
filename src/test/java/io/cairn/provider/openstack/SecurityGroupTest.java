package io.cairn.provider.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The rules for a service's port, against those that the security group has. */
class SecurityGroupTest {
  private static List<String> commands(String firewall, String... ranges) {
    String file =
        """
        cluster: shop
        provider: { openstack: { cloud: shop, image: debian-13, flavor: m1.small, external: public } }
        nodes: { db1: { disks: { data: 2G } } }
        networks: { lan: { subnet: 10.20.0.0/24, interface: ens3 } }
        layers:
          data: { type: ext4, over: /dev/disk/by-id/virtio-data, mount: /srv/data }
          db: { type: service, over: data, unit: postgresql.service, ready: 5432 }
        firewall: %s
        """
            .formatted(firewall);
    List<JsonNode> rules = Stream.of(ranges).map(SecurityGroupTest::rule).toList();
    return new SecurityGroupRules(
            Stack.file(file).context().cluster(), new CloudFacts(Map.of(), true, rules, Map.of()))
        .steps().stream()
            .filter(step -> step.says().matches(".*port (?!22$).*"))
            .map(step -> String.join(" ", step.command().subList(3, step.command().size())))
            .toList();
  }

  private static JsonNode rule(String range) {
    return new ObjectMapper()
        .valueToTree(
            Map.of(
                "ID",
                "rule-" + range,
                "Direction",
                "ingress",
                "IP Protocol",
                "tcp",
                "Port Range",
                "5432:5432",
                "IP Range",
                range));
  }

  @Test
  void fromReplacesTheRuleForEverybody() {
    assertThat(commands("[5432 from 192.0.2.0/24]", "0.0.0.0/0"))
        .containsExactly(
            "create --protocol tcp --dst-port 5432 --ethertype IPv4 --remote-ip 192.0.2.0/24 cairn-shop",
            "delete rule-0.0.0.0/0");
    assertThat(commands("[5432 from 192.0.2.0/24]", "192.0.2.0/24")).isEmpty();
  }

  @Test
  void theFirewallsOtherPortsAreOpenedToo() {
    assertThat(commands("[443, 5432/udp, 6000-6010 from 192.0.2.0/24]", "0.0.0.0/0"))
        .containsExactly(
            "create --protocol tcp --dst-port 443:443 cairn-shop",
            "create --protocol udp --dst-port 5432:5432 cairn-shop",
            "create --protocol tcp --dst-port 6000:6010 --ethertype IPv4 --remote-ip 192.0.2.0/24 cairn-shop");
  }

  @Test
  void withoutFromThePortIsOpen() {
    assertThat(commands("true"))
        .containsExactly("create --protocol tcp --dst-port 5432 cairn-shop");
    assertThat(commands("true", "0.0.0.0/0")).isEmpty();
  }
}

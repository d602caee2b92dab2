package io.cairn.provider.openstack;

import static io.cairn.shell.Jackson.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.provider.openstack.CloudFacts.Kind;
import io.cairn.provider.openstack.ResourceDrift.Lookup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Each key is changed in the file after its resource was created. */
class ResourceDriftTest {
  private static final String FILE =
      """
      cluster: shop
      provider:
        openstack: { cloud: shop, image: debian-13, flavor: 2, root-disk: 8G, external: public, dns: [192.0.2.53] }
      nodes: { web1: { address: 10.20.0.7, disks: { www: { size: 2G, type: t2 } } } }
      networks: { lan: { subnet: 10.20.0.0/24, interface: ens3, gateway: 10.20.0.1, mtu: 1400 } }
      """;

  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDsstVP0Wca8Rx41cnhKc/WiZGzHHVEUnMNIxqiF+qsb ops";

  /** From ssh-keygen -l -E md5. */
  private static final String FINGERPRINT = "e2:a1:12:8f:18:42:4e:a6:19:71:db:14:17:1e:6b:5d";

  private static Project built(String file) {
    return new Project(file)
        .with(Kind.KEY, "cairn-shop", Map.of("Fingerprint", FINGERPRINT))
        .with(Kind.NETWORK, "cairn-shop", Map.of())
        .with(
            Kind.SUBNET,
            "cairn-shop",
            Map.of(
                "Subnet",
                "10.20.0.0/24",
                "Gateway",
                "10.20.0.1",
                "Name Servers",
                List.of("192.0.2.53")))
        .port("cairn-shop-web1", "10.20.0.7", "compute:nova")
        .with(Kind.FLOATING_IP, "f1", Map.of("Floating Network", "id-public"))
        .with(Kind.VOLUME, "cairn-shop-web1-www", Map.of("Size", 2, "Type", "SSD"))
        .with(Kind.VOLUME, "cairn-shop-web1:root", Map.of("Size", 8, "Type", "SATA"))
        .with(
            Kind.SERVER,
            "web1",
            Map.of("Flavor", "m1.small", "Properties", Map.of("cairn-image", "debian-13")));
  }

  private static List<String> findings(String file, String key) {
    Project project = built(file);
    Map<Lookup, JsonNode> lookups =
        Map.of(
            Lookup.FLAVORS,
            JSON.valueToTree(List.of(Map.of("ID", "2", "Name", "m1.small"))),
            Lookup.VOLUME_TYPES,
            JSON.valueToTree(List.of(Map.of("ID", "t2", "Name", "SSD"))),
            Lookup.EXTERNAL,
            JSON.valueToTree(List.of(Map.of("ID", "id-public", "Name", "public"))),
            Lookup.PRIMARY,
            JSON.valueToTree(Map.of("mtu", 1400)));
    return Project.lines(
        new ResourceDrift(project.cluster(), project.cloud(), project.facts(), lookups)
            .findings(key));
  }

  @Test
  void findsNothingInAClusterAsDeclared() {
    assertThat(findings(FILE, KEY)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          debian-13          | debian-12            | web1: image is debian-13
          flavor: 2          | flavor: m1.large     | web1: flavor is m1.small
          root-disk: 8G      | root-disk: 9G        | web1: root-disk is 8G
          external: public   | external: other      | cairn-shop: external is id-public
          external: public,  | ''                   | cairn-shop: external is id-public
          10.20.0.7          | 10.20.0.8            | cairn-shop-web1: address is 10.20.0.7
          type: t2           | type: SATA           | cairn-shop-web1-www: type is SSD
          10.20.0.           | 10.21.0.             | cairn-shop: subnet is 10.20.0.0/24
          gateway: 10.20.0.1 | gateway: 10.20.0.254 | cairn-shop: gateway is 10.20.0.1
          mtu: 1400          | mtu: 1450            | cairn-shop: mtu is 1400
          """)
  void warnsAboutAKeyThatItDoesNotApplyAgain(String was, String now, String finding) {
    assertThat(findings(FILE.replace(was, now), KEY)).containsExactly("CLOUD-05 " + finding);
  }

  @Test
  void warnsAboutAnotherDeclaredKeyOnly() {
    assertThat(findings(FILE, "ssh-ed25519 AAAA"))
        .containsExactly("CLOUD-05 cairn-shop: key is " + FINGERPRINT);
    assertThat(findings(FILE, "")).isEmpty();
  }

  @Test
  void changesTheNameServersOfTheExistingSubnet() {
    assertThat(Project.commands(built(FILE).networks().steps()))
        .noneMatch(one -> one.startsWith("subnet"));
    assertThat(Project.commands(built(FILE.replace(".53]", ".54]")).networks().steps()))
        .contains("subnet set --no-dns-nameservers --dns-nameserver 192.0.2.54 cairn-shop");
  }
}

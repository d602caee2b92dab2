package io.cairn.provider.openstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.provider.openstack.CloudFacts.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Only the cluster's own resources are listed, because {@code destroy} deletes them. */
class CloudFactsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static Map<String, JsonNode> ownVolumes(String... names) throws IOException {
    Project project = new Project(Files.readString(Path.of("examples/reference/a4-drbd.yaml")));
    JsonNode listed =
        JSON.valueToTree(
            Stream.of(names)
                .map(name -> Map.of("Name", name, "Properties", Map.of("cairn", "drbd")))
                .toList());
    return CloudFacts.own(Kind.VOLUME, listed, new ResourceNames(project.cluster()));
  }

  @Test
  void aRenamedVolumeIsNotTheClusters() throws IOException {
    assertThat(ownVolumes("cairn-drbd-drbd0-drbd0", "keep-for-audit"))
        .containsOnlyKeys("cairn-drbd-drbd0-drbd0");
  }

  @Test
  void twoVolumesOfOneNameAreRefused() {
    assertThatThrownBy(() -> ownVolumes("cairn-drbd-drbd0-drbd0", "cairn-drbd-drbd0-drbd0"))
        .hasMessageContaining("both called cairn-drbd-drbd0-drbd0");
  }

  @Test
  void neutronIsAskedForOneProject() {
    assertThat(Kind.FLOATING_IP.listing("4f2a")).endsWith("--project", "4f2a");
    assertThat(Kind.PORT.listing("4f2a")).endsWith("--project", "4f2a");
  }

  @Test
  void aRuleWithoutARangeCoversAllPorts() {
    JsonNode rule = JSON.valueToTree(Map.of("Direction", "ingress", "IP Protocol", "tcp"));
    CloudFacts facts = new CloudFacts(Map.of(), true, List.of(rule), Map.of());
    assertThat(facts.rulesFor("tcp", "1:65535")).containsExactly(rule);
    assertThat(facts.rulesFor("tcp", "22:22")).isEmpty();
  }
}

package io.cairn.provider.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the client of Debian 12 and that of Debian 13 say of a project's limits. */
class ProjectQuotaTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static JsonNode recorded(String name) throws IOException {
    return JSON.readTree(Path.of("src/test/resources/recorded/openstack", name).toFile());
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.0.0", "7.4.0"})
  void namesEachLimitThatIsTooLow(String client) throws IOException {
    ProjectQuota room =
        ProjectQuota.of(
            recorded("quota-%s.json".formatted(client)),
            recorded("limits-%s.json".formatted(client)),
            Map.of("floating-ips", JSON.readTree("[{}, {}, {}]")));

    SequencedMap<String, Long> needs = new LinkedHashMap<>();
    needs.put("instances", 2L);
    needs.put("cores", 24L);
    needs.put("ram", 51200L);
    needs.put("gigabytes", 1001L);
    needs.put("floating-ips", 8L);
    assertThat(room.lacking(needs))
        .isEqualTo(
            List.of(
                "cores: 24 needed, 0 of 20 used",
                "gigabytes: 1001 needed, 0 of 1000 used",
                "floating-ips: 8 needed, 3 of 10 used"));
  }
}

package io.cairn.provider.openstack;

import static io.cairn.shell.Jackson.JSON;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class CloudCatalogTest {
  private static final JsonNode TYPES =
      JSON.valueToTree(
          List.of(Map.of("ID", "t1", "Name", "SATA"), Map.of("ID", "t2", "Name", "SSD")));

  private static final JsonNode FLAVORS =
      JSON.valueToTree(
          List.of(
              Map.of("ID", "2", "Name", "m1.small"),
              Map.of("ID", "3", "Name", "3"),
              Map.of("ID", "f9", "Name", "2")));

  @Test
  void refusesAnUnknownVolumeTypeWithTheKnownOnes() {
    assertThatThrownBy(() -> CloudCatalog.requireVolumeType("ssd", TYPES))
        .hasMessage(
            "the cloud has no volume type ssd. Its types are: SATA, SSD. Nothing was changed.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SSD", "t2"})
  void acceptsAVolumeTypeByNameOrId(String type) {
    assertThatCode(() -> CloudCatalog.requireVolumeType(type, TYPES)).doesNotThrowAnyException();
  }

  @Test
  void refusesANumberOnlyIfItNamesTwoFlavors() {
    assertThatThrownBy(() -> CloudCatalog.requireUnambiguous("2", FLAVORS))
        .hasMessageContaining("ambiguous: m1.small with the ID 2, or 2 with the ID f9.");
    assertThatCode(() -> CloudCatalog.requireUnambiguous("3", FLAVORS)).doesNotThrowAnyException();
  }
}

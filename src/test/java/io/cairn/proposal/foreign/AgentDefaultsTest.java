package io.cairn.proposal.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AgentDefaultsTest {
  @ParameterizedTest
  @CsvSource({"/etc/apache2/apache2.conf, false", "/srv/www/apache2.conf, true"})
  void debiansDefaultIsNoSetting(String file, boolean isSetting) {
    CibPrimitive site =
        new CibPrimitive(
            "site", "ocf", "apache", Map.of("configfile", file, "statusurl", "***"), false);

    assertThat(((ManagedResource.SystemService) site.resource()).hasSettings())
        .isEqualTo(isSetting);
  }
}

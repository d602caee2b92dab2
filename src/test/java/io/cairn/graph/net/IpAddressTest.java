package io.cairn.graph.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IpAddressTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.1",
        "::",
        "::1",
        "fd00::",
        "fd00::10:0:0:5:1",
        "1:0:0:2::3",
        "1:0:2:3:4:5:6:7"
      })
  void printsTheShortForm(String text) {
    assertThat(IpAddress.parse(text).orElseThrow().shortText()).isEqualTo(text);
  }
}

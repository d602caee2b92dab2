package io.cairn.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.app.port.UserException;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "90s, 2026-01-05T11:58:30Z",
    "30min, 2026-01-05T11:30:00Z",
    "' 2 Hours ago', 2026-01-05T10:00:00Z",
    "-1d, 2026-01-04T12:00:00Z",
    "2026-01-05, 2026-01-05T00:00:00Z",
    "2026-01-05 03:00:07 UTC, 2026-01-05T03:00:07Z",
    "2026-01-05 03:00:07.250Z, 2026-01-05T03:00:07.250Z"
  })
  void readsAgesAndTimes(String typed, Instant meant) {
    assertThat(PointInTime.parse("--since", typed, NOW)).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "10", "03:00", "1M", "2026-02-30", "2026-01-05 03:00+01:00", "99999999999h"})
  void refusesWhatIsAmbiguous(String typed) {
    assertThatThrownBy(() -> PointInTime.parse("--since", typed, NOW))
        .isInstanceOf(UserException.class)
        .hasMessageStartingWith("--since");
  }

  @Test
  void readsEveryTimeThatItsJsonPrints() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      Instant time = Instant.ofEpochMilli(random.nextLong(4_000_000_000_000L));
      assertThat(PointInTime.parse("--since", time.toString(), NOW)).isEqualTo(time);
    }
  }
}

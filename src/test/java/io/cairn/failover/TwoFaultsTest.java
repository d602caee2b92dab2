package io.cairn.failover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The part of the search that runs with every commit. */
@Tag("slow")
class TwoFaultsTest {
  @Test
  void noTwoFaultsBreakAnInvariant(@TempDir Path directory) throws IOException {
    Searches today = new Searches(Product.today(), directory, new HashMap<>());
    for (Design design : Design.WITHOUT_LAYER) {
      today.assertNoCounterexample(design, new Search.Scope(2, Search.Pace.AT_ANY_MOMENT, ""));
      if (design.isAutomatic()) {
        today.assertNoCounterexample(
            design, new Search.Scope(1, Search.Pace.UNATTENDED, design.coveredFaults()));
      }
    }
    today.assertNoCounterexample(
        Design.FAILBACK, new Search.Scope(3, Search.Pace.UNATTENDED, "layer"));
    today.assertNoCounterexample(
        Design.FAILBACK, new Search.Scope(2, Search.Pace.WHEN_SETTLED, "layer|cairn|power-off db"));
  }
}

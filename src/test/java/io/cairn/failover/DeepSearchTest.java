package io.cairn.failover;

import io.cairn.Golden;
import io.cairn.lab.scenario.Proves;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The long searches: {@code ./test --lab search}. */
@Proves(
    value = "in the failover model, no four faults break an invariant",
    covers =
        "engine.pacemaker engine.drbd operate src/test/java/io/cairn/failover/ src/test/resources/failover/")
@Tag("search")
class DeepSearchTest {
  @Test
  void noFourFaultsBreakAnInvariant(@TempDir Path directory) throws IOException {
    Searches today = new Searches(Product.today(), directory, new HashMap<>());
    for (Design design : Design.WITHOUT_LAYER) {
      today.assertNoCounterexample(design, new Search.Scope(4, Search.Pace.WHEN_SETTLED, ""));
    }
    today.assertNoCounterexample(Design.MANUAL, new Search.Scope(3, Search.Pace.AT_ANY_MOMENT, ""));
    today.assertNoCounterexample(
        Design.BMCS_AND_WATCHDOGS,
        new Search.Scope(3, Search.Pace.AT_ANY_MOMENT, "power-off db|fail-disk"));
    today.assertNoCounterexample(
        Design.BMCS_AND_WATCHDOGS, new Search.Scope(3, Search.Pace.AT_ANY_MOMENT, "pause|cut db1"));
    today.assertNoCounterexample(
        Design.BMCS_AND_WITNESS,
        new Search.Scope(3, Search.Pace.AT_ANY_MOMENT, "pause|cut|power-off"));
    today.assertNoCounterexample(
        Design.FAILBACK, new Search.Scope(4, Search.Pace.WHEN_SETTLED, "layer|cairn|power-off db"));
    Golden.check(KernelTrace.MODELLED, KernelTrace.text(today.transitions));
  }

  /** With watchdogs, a primary resumes its I/O before the peer is fenced. */
  @Test
  void noThreeFaultsBreakAnInvariantWithWatchdogs(@TempDir Path directory) throws IOException {
    new Searches(Product.today(), directory, new HashMap<>())
        .assertNoCounterexample(
            Design.WATCHDOGS,
            new Search.Scope(3, Search.Pace.AT_ANY_MOMENT, "pause|cut|power-off"));
  }
}

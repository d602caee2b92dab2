package io.cairn.cli;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class PlanBenchmarkTest {
  /** It ends with an error where a plan has steps; a rule that changed makes its answers old. */
  @Test
  void recordedPairIsStillAsCairnWouldHaveIt() throws IOException {
    PlanBenchmark.main(new String[] {"finished", "2", "1"});
  }
}

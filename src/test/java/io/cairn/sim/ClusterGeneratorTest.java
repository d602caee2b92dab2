package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Engine;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is drawn is what an administrator might write: the product's own check accepts it. */
@Tag("slow")
final class ClusterGeneratorTest {
  private static final int SEEDS = 100;
  private static final int CHANGES = 5;

  @Test
  void everyFileThatIsDrawnIsAccepted() {
    assertThat(LongStream.rangeClosed(1, SEEDS))
        .allSatisfy(seed -> isAccepted(seed, ClusterGenerator::sketch));
  }

  @Test
  void everyFileWithAThirdNodeIsAccepted() {
    assertThat(LongStream.rangeClosed(1, SEEDS))
        .allSatisfy(seed -> isAccepted(seed, ClusterGenerator::withThirdNode));
  }

  private static void isAccepted(long seed, Function<ClusterGenerator, ClusterSpec> first) {
    SplittableRandom chance = new SplittableRandom(seed);
    ClusterGenerator draw = new ClusterGenerator(chance);
    Changes changes = new Changes(chance, draw);
    ClusterSpec sketch = first.apply(draw);
    accepts(sketch);
    for (int i = 0; i < CHANGES; i++) {
      sketch = changes.next(sketch).after();
      accepts(sketch);
    }
  }

  private static void accepts(ClusterSpec sketch) {
    Cluster cluster = Scenario.cluster(sketch.text());
    for (Engine engine : Example.engines()) {
      assertThat(engine.check(cluster))
          .as(sketch.text())
          .noneMatch(finding -> finding.severity() == Finding.Severity.ERROR);
    }
  }
}

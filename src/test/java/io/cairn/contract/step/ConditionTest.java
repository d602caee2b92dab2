package io.cairn.contract.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConditionTest {
  private static final LayerName R0 = new LayerName("r0");
  private static final NodeName N1 = new NodeName("n1");

  /** A reader of a plan's JSON has only the text to match needs with providers. */
  @Test
  void kindsReadDifferently() {
    assertThat(
            Stream.of(
                    Stream.of(LayerCondition.values()).map(kind -> kind.of(R0, N1)),
                    Stream.of(ClusterCondition.values()).map(kind -> kind.of(R0)),
                    Stream.of(NodeCondition.values()).map(kind -> kind.on(N1)),
                    Stream.of(HandOverCondition.values()).map(HandOverCondition::reached))
                .flatMap(conditions -> conditions.map(Condition::toString)))
        .doesNotHaveDuplicates();
  }

  @Test
  void aLayerIsNotTakenForTheDaemonOfItsName() {
    Condition layer = LayerCondition.UP.of(new LayerName("pacemaker"), N1);
    assertThat(layer)
        .hasToString(Condition.member(N1).toString())
        .isNotEqualTo(Condition.member(N1))
        .isNotEqualByComparingTo(Condition.member(N1));
  }
}

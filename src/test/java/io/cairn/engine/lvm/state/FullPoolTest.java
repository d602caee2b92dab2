package io.cairn.engine.lvm.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lvm.Nodes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A pool of 8 GiB that grows by a fifth at 70 %, in a group that has 2 GiB left. */
class FullPoolTest {
  private static final LvmEngine ENGINE = new LvmEngine();

  private static Stack filled(String percent) {
    Stack stack = Nodes.applied(Nodes.APPLIED, "2.03.16");
    stack
        .node("n1")
        .reply(
            LvmFacts.LVS_PROBE,
            Nodes.recorded("lvs-2.03.16-deep-stack")
                .out()
                .replace("\"data_percent\":\"0.60\"", "\"data_percent\":\"" + percent + "\""));
    return stack;
  }

  private static List<Step> growth(Stack stack) {
    return ENGINE.plan(stack.context()).stream()
        .filter(step -> step.id().startsWith("pool/"))
        .toList();
  }

  @Test
  void leavesAPoolAloneThatHasRoom() {
    assertThat(growth(filled("69.90"))).isEmpty();
    assertThat(ENGINE.check(filled("69.90").context())).isEmpty();
  }

  @Test
  void takesWhatTheGroupHasForIt() {
    Stack stack = filled("75.00");
    Step step = growth(stack).getFirst();
    assertThat(step.intent()).isEqualTo("Extend thin pool pool by 1.6 GiB");
    assertThat(step.commands())
        .extracting(command -> command.toShell())
        .containsExactly("lvextend --use-policies -- DRBDVG/pool");
    assertThat(step.checks()).extracting(Guard::what).containsExactly("pool is at most 70 % full");
  }

  @Test
  void saysWhatToMakeLargerWhereTheGroupHasTooLittle() {
    Stack stack = filled("96.00");
    assertThat(growth(stack)).isEmpty();
    assertThat(ENGINE.check(stack.context()))
        .singleElement()
        .asString()
        .contains("cairn grow cachedlv +2G");
  }
}

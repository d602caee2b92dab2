package io.cairn.engine.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import org.junit.jupiter.api.Test;

/** What a resource's file says is in force only when DRBD was told. */
class ChangedSettingsTest {
  private static final DrbdEngine ENGINE = new DrbdEngine();
  private static final String SAME =
      "944251C7D134723E:0000000000000000:0000000000000000:0000000000000000";

  @Test
  void areToldToDrbdWhereAnApplyWasCutOffBefore() {
    Stack stack = Nodes.built(ENGINE.plan(Nodes.blank().context()));
    assertThat(ENGINE.plan(stack.context())).isEmpty();
    stack
        .node("n2")
        .reply("drbd:r0", Nodes.resource(SAME) + "text /var/lib/cairn/drbd/r0.changed \n");
    assertThat(Stack.ids(ENGINE.plan(stack.context()))).containsExactly("r0/up@n2");
  }
}

package io.cairn.engine.raid;

import static io.cairn.engine.raid.RaidEngineTest.CLEAN;
import static io.cairn.engine.raid.RaidEngineTest.ENTRY;
import static io.cairn.engine.raid.RaidEngineTest.UUID;
import static io.cairn.engine.raid.RaidEngineTest.members;
import static io.cairn.engine.raid.RaidEngineTest.superblock;
import static io.cairn.engine.raid.RaidEngineTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An array for which the administrator has an ARRAY line. */
class MdadmConfTest {
  private static final RaidEngine ENGINE = new RaidEngine();
  private static final String OWN_LINE =
      "ARRAY /dev/md/hdd metadata=1.2 name=n1:hdd UUID=" + UUID + "\n";

  private static List<Step> planWith(String config) {
    return ENGINE.plan(with(CLEAN, members(superblock(UUID), superblock(UUID)), config).context());
  }

  @Test
  void addsNoLineBesideTheAdministratorsOwn() {
    assertThat(planWith(OWN_LINE)).isEmpty();
    assertThat(planWith("arr /dev/md0 # data\n\n  uuid=1111AAAA-2222bbbb3333cccc.4444dddd\n"))
        .isEmpty();
  }

  @Test
  void takesNeitherACommentNorAnotherArrayForTheAdministratorsLine() {
    assertThat(planWith("#" + OWN_LINE)).hasSize(1);
    assertThat(planWith("ARRAY /dev/md0 UUID=9999aaaa:2222bbbb:3333cccc:4444dddd # UUID=" + UUID))
        .hasSize(1);
  }

  @Test
  void assemblesWithoutAddingALineBesideTheAdministratorsOwn() {
    Stack stack = with("", members(superblock(UUID), superblock(UUID)), OWN_LINE);
    assertThat(Stack.text(ENGINE.plan(stack.context())))
        .contains("mdadm --assemble")
        .doesNotContain("mdadm.conf");
  }

  @Test
  void turnsItsOwnLineIntoACommentWhileTheAdministratorHasOneToo() {
    String comment = ENTRY.replace("ARRAY", "# ARRAY");
    Golden.check("raid/listed-twice.txt", Stack.text(planWith(ENTRY + OWN_LINE)));
    assertThat(planWith(comment + OWN_LINE)).isEmpty();
    assertThat(planWith(comment)).hasSize(1);
  }
}

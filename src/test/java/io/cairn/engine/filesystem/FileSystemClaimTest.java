package io.cairn.engine.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.raid.ExistingArrays;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A file system {@code home} on an existing array, which may hold one with that label. */
class FileSystemClaimTest {
  private static final FileSystemEngine ENGINE = new FileSystemEngine();
  private static final String UNIT = "/etc/systemd/system/srv-home.mount";

  private static Stack node(String content) {
    Stack stack =
        Stack.of(
                """
                md0: { type: raid1, existing: true, nodes: [n1] }
                home: { type: ext4, over: md0, mount: /srv/home }
                """)
            .with(new ExistingArrays())
            .with(ENGINE);
    stack
        .node("n1")
        .disk("/dev/md0", "1G")
        .noFile(UNIT)
        .reply(FileSystemProbes.CONTENTS, "device /dev/md0\n" + content + "\n")
        .reply("filesystem:point:home", "enabled static\nresult success\nabsent\n");
    return stack;
  }

  private static List<String> destroy(Stack stack) {
    return Plan.of(ENGINE.destroy(stack.layer("home"), stack.destroying("home").context()))
        .steps()
        .stream()
        .map(Step::id)
        .toList();
  }

  @Test
  void refusesAndKeepsTheAdministratorsWhateverItsLabel() {
    for (String label : List.of("home", "other")) {
      Stack stack = node("TYPE=ext4\nLABEL=" + label + "\nexit 0");
      assertThat(ENGINE.check(stack.context()))
          .extracting(Finding::code)
          .containsExactly(Code.FS_NOT_BLANK.id());
      assertThat(destroy(stack)).isEmpty();
    }
  }

  @Test
  void aUnitForAnotherDeviceIsNoClaim() {
    Stack stack = node("TYPE=ext4\nLABEL=home\nexit 0");
    stack.node("n1").file(UNIT, ManagedFile.HEADER + "[Mount]\nWhat=/dev/md1\n");
    assertThat(ENGINE.check(stack.context()))
        .extracting(Finding::code)
        .containsExactly(Code.FS_NOT_BLANK.id());
    assertThat(destroy(stack)).isEmpty();
  }

  @Test
  void isCreatedOnEachNodeThatHasItsOwnLowerLayer() {
    Stack stack =
        Stack.of(
                """
                md0: { type: raid1, existing: true, nodes: [n1] }
                md1: { type: raid1, existing: true, nodes: [n2] }
                home: { type: ext4, over: { n1: md0, n2: md1 }, mount: /srv/home }
                """)
            .with(new ExistingArrays())
            .with(ENGINE);
    assertThat(stack.context().activeOn(stack.layer("home")))
        .extracting(NodeName::text)
        .containsExactly("n1", "n2");
  }

  @Test
  void theAdministratorsMountOfAnExistingDeviceIsNoFinding() {
    Stack stack =
        Stack.of("md0: { type: raid1, existing: true, nodes: [n1] }\n")
            .with(new ExistingArrays())
            .with(ENGINE);
    stack.node("n1").disk("/dev/md0", "1G").mount("/home", "/dev/md0", "ext4", "rw");
    assertThat(ENGINE.check(stack.context())).isEmpty();
  }

  @Test
  void writesTheUnitFirstAndRemovesItLast() {
    List<Step> steps = Plan.of(ENGINE.plan(node("exit 2").context())).steps();
    assertThat(Stack.ids(steps))
        .containsExactly("home/prepare@n1", "home/create@n1", "home/mount@n1");
    Stack stack = node("TYPE=ext4\nLABEL=home\nexit 0");
    stack.node("n1").filesOf(steps, "n1");
    assertThat(ENGINE.check(stack.context())).isEmpty();
    assertThat(destroy(stack)).containsExactly("home/wipe@n1", "home/remove@n1");
  }
}

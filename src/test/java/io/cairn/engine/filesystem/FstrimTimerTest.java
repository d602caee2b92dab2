package io.cairn.engine.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Stack;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An ext4 over DRBD over thin volumes, which either node may mount. */
class FstrimTimerTest {
  private static final String TIMER = "/etc/systemd/system/cairn-trim.timer";
  private static final String SERVICE = "/etc/systemd/system/cairn-trim.service";

  private static Stack with(String options) {
    Stack stack =
        Stack.of(
            """
            VG1:  { type: vg, over: /dev/disk/by-id/virtio-store1, nodes: [n1, n2] }
            pool: { type: thinpool, over: VG1, size: 80%% }
            data: { type: thin, over: pool, size: 1G }
            r0:   { type: drbd, over: data, prefer: n1 }
            shop: { type: ext4, over: r0, mount: /srv/shop%s }
            """
                .formatted(options));
    stack.node("n2").noFile(TIMER).noFile(SERVICE);
    return stack;
  }

  private static FstrimTimer on(Stack stack) {
    return new FstrimTimer(new NodeName("n2"), stack.context().cluster());
  }

  private static NodeFacts facts(Stack stack) {
    return stack.context().facts(new NodeName("n2")).orElseThrow();
  }

  private static Optional<Step> step(Stack stack) {
    return on(stack).step(facts(stack));
  }

  private static Stack setUp() {
    Stack stack = with("");
    List<Step> steps = step(stack).stream().toList();
    stack.node("n2").filesOf(steps, "n2");
    return stack;
  }

  @Test
  void givesRoomBackToThePoolAlsoWhereTheFileSystemOnlyMayBeMounted() {
    Golden.check("filesystem/trim.txt", Stack.text(step(with("")).stream().toList()));
    assertThat(step(setUp())).isEmpty();
  }

  @Test
  void leavesOutWhatDoesSoByItself() {
    assertThat(step(with(", options: [discard]"))).isEmpty();
    assertThat(on(with(", options: [discard]")).probes()).isEmpty();
  }

  @Test
  void goesWithTheLastFileSystem() {
    Stack stack = setUp();
    FileSystem shop = (FileSystem) stack.layer("shop");

    assertThat(on(stack).end(shop, facts(stack), _ -> false)).isEmpty();
    assertThat(on(stack).end(shop, facts(stack), _ -> true))
        .contains(Command.exec("rm", "--force", "--", SERVICE, TIMER));
  }
}

package io.cairn.engine.drbd.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.lxc.LxcEngine;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What rests on a node while something that comes first is in use there. */
class YieldingTest {
  private static final NodeName N2 = new NodeName("n2");
  private static final String LAYERS =
      """
      r0:   { type: drbd, over: /dev/disk/by-id/virtio-store, prefer: n1 }
      shop: { type: btrfs, over: r0, mount: /srv/shop }
      web:  { type: lxc, over: shop, image: debian/13 }
      lab:  { type: btrfs, over: { n2: /dev/disk/by-id/virtio-lab }, mount: /srv/lab-data }
      test: { type: lxc, over: lab, image: debian/13, yields: web }
      """;

  @Test
  void itRunsWhereTheOtherIsNot() {
    Stack elsewhere = stack("n1");
    assertThat(elsewhere.context().activeOn(elsewhere.layer("test"))).containsExactly(N2);

    Stack here = stack("n2");
    assertThat(here.context().activeOn(here.layer("test"))).isEmpty();
    assertThat(here.context().activeOn(here.layer("lab"))).containsExactly(N2);
    assertThat(here.context().yieldsTo(here.layer("test"), N2)).contains(new LayerName("r0"));
  }

  /** The name of its mount unit has a backslash, which systemd and the shell would each take. */
  @Test
  void theResourceEndsItFirstAndStartsItAfterwards() {
    Stack stack = stack("n1");
    String unit = primary(stack, N2);

    assertThat(unit)
        .contains(
            "TimeoutSec=2min\nTimeoutStartSec=5min\n",
            "ExecStartPre=-/usr/bin/timeout 240 /bin/systemctl stop -- cairn-lxc-test.service\n",
            """
            ExecStopPost=-/bin/sh -c '[ "$$SERVICE_RESULT" = success ] \
            && systemctl --quiet is-active -- "srv-lab\\\\x2ddata.mount" \
            && exec systemctl start --no-block -- "cairn-lxc-test.service"'
            """);
    assertThat(primary(stack, new NodeName("n1"))).doesNotContain("test");
  }

  private static String primary(Stack stack, NodeName node) {
    return DrbdUnits.files((Drbd) stack.layer("r0"), node, stack.context().cluster()).stream()
        .filter(file -> file.path().endsWith("/cairn-primary-r0.service"))
        .findFirst()
        .orElseThrow()
        .text();
  }

  private static Stack stack(String primary) {
    Stack stack =
        Stack.of(LAYERS)
            .withDrbd(Map.of("r0", primary))
            .with(new FileSystemEngine())
            .with(new LxcEngine());
    List.of("n1", "n2").forEach(stack::node);
    return stack;
  }
}

package io.cairn.engine.raid;

import static io.cairn.engine.raid.RaidEngineTest.A;
import static io.cairn.engine.raid.RaidEngineTest.B;
import static io.cairn.engine.raid.RaidEngineTest.built;
import static io.cairn.engine.raid.RaidEngineTest.halfWiped;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The destruction of an array. */
class RaidRemovalTest {
  private static final RaidEngine ENGINE = new RaidEngine();

  @Test
  void destroysOnlyWhatWasNamed() {
    assertThat(ENGINE.destroy(built().layer("hdd"), built().context())).isEmpty();
    Stack named = built().destroying("hdd");
    Golden.check(
        "raid/destroy.txt", Stack.text(ENGINE.destroy(named.layer("hdd"), named.context())));
  }

  /** /dev/null has the numbers 1:3. */
  @Test
  void anArrayStaysInAGroupWithFurtherDevices(@TempDir Path scratch) {
    Stack named = built().destroying("hdd");
    String guard =
        ENGINE
            .destroy(named.layer("hdd"), named.context())
            .getFirst()
            .guards()
            .getLast()
            .test()
            .toShell();
    String script =
        """
        mkdir -p /dev/disk/by-id
        ln -s /dev/null /dev/disk/by-id/md-name-n1:hdd
        pvs() { printf '  %%s\\n' 1:30:other %s; }
        %s""";
    ScratchRoot root = new ScratchRoot(scratch);

    assertThat(root.run(script.formatted("1:3:vg0", guard)))
        .contains("belongs to vg0")
        .endsWith("exit 1");
    assertThat(root.run(script.formatted("11:3:vg0", guard))).isEmpty();
  }

  /** The real LVM, which fails on a syntax error in lvm.conf. */
  @Test
  void destroysNothingWhileLvmDoesNotAnswer(@TempDir Path scratch) {
    Stack interrupted = halfWiped().destroying("hdd");
    interrupted.node("n1").file("/var/lib/cairn/raid/hdd.wiping", A + "\n" + B + "\n");
    ScratchRoot root = new ScratchRoot(scratch);
    String guard =
        """
        mkdir -p /dev/disk/by-id /etc/lvm /run/lock /sys
        ln -s /dev/null /dev/disk/by-id/md-name-n1:hdd
        echo '%s' > /etc/lvm/lvm.conf
        (set +eu; %s) 2> /dev/null""";

    assertThat(
            Stream.of(built().destroying("hdd"), interrupted)
                .flatMap(stack -> ENGINE.destroy(stack.layer("hdd"), stack.context()).stream())
                .flatMap(step -> step.guards().stream())
                .filter(each -> each.what().contains("volume group"))
                .map(each -> each.test().toShell()))
        .hasSize(2)
        .allSatisfy(
            test -> {
              assertThat(root.run(guard.formatted("devices {}", test))).isEmpty();
              assertThat(root.run(guard.formatted("devices {", test))).startsWith("exit ");
            });
  }
}

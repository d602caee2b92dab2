package io.cairn.engine.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ForeignKeepalivedTest {
  @Test
  void refusesOnlyAnAddressThatARunningKeepalivedHas(@TempDir Path directory) {
    Stack stack =
        Stack.of(
            """
  web: { type: service, nodes: [n1, n2], unit: nginx, ready: 80 }
  ip: { type: vip, over: web, network: lan, address: 10.1.0.3/24 }
  """);
    Step start =
        new SharedAddress((Vip) stack.layer("ip"), stack.context())
            .start(new NodeName("n1"), List.of(), "");
    String script =
        """
  look() { if { %s; } > /dev/null; then echo free; else echo taken; fi; }
  systemctl() { true; }
  look; mkdir /etc/keepalived
  for line in '  10.1.0.30/24' '# 10.1.0.3' '  10.1.0.3/24 dev eth0' 'virtual_ipaddress { 10.1.0.3 }'; do
    echo "$line" > /etc/keepalived/keepalived.conf; look
  done
  systemctl() { false; }; look
  """
            .formatted(start.guards().getFirst().test().toShell());
    assertThat(new ScratchRoot(directory).run(script).lines())
        .containsExactly("free", "free", "free", "taken", "taken", "free");
  }
}

package io.cairn.engine.drbd.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.graph.Drbd;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WanRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10.0.0.2    | link: lan              | ''",
        "203.0.113.2 | link: lan              | the public address 203.0.113.2",
        "10.0.0.2    | link: wan, protocol: A | link: wan",
        "10.0.0.2    | link: wan              | link: wan; protocol C with link: wan",
      })
  void aLinkBetweenSitesGetsNotes(String address, String keys, String seen) {
    Stack stack =
        Stack.file(
            """
            cluster: sites
            nodes:
              n1: { ssh: root@10.0.0.1, address: 10.0.0.1 }
              n2: { ssh: root@%1$s, address: %1$s }
            layers:
              r0: { type: drbd, over: /dev/disk/by-id/x, %2$s }
            """
                .formatted(address, keys));
    var link = new ReplicationLink(stack.context().cluster(), (Drbd) stack.layer("r0"));
    assertThat(
            new WanRules(link).all().stream().map(Finding::seen).collect(Collectors.joining("; ")))
        .isEqualTo(seen);
  }
}

package io.cairn.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.LogEntry;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JournalQueryTest {
  private static final NodeName NODE = new NodeName("node1");

  // written by hand, in the format of journalctl --output=json --reverse
  private static final String JOURNAL =
      """
      {"__CURSOR":"f","__REALTIME_TIMESTAMP":"6","SYSLOG_IDENTIFIER":"kernel","PRIORITY":"6","MESSAGE":"usb 1-1: new device"}
      {"__CURSOR":"e","__REALTIME_TIMESTAMP":"5","SYSLOG_IDENTIFIER":"kernel","PRIORITY":"6","MESSAGE":"drbd r1: conn( Connected -> Timeout )"}
      {"__CURSOR":"d","__REALTIME_TIMESTAMP":"4","SYSLOG_IDENTIFIER":"sh","MESSAGE":"drbdsetup --shared-secret=abc --protocol=C"}
      {"__CURSOR":"c","__REALTIME_TIMESTAMP":"3","SYSLOG_IDENTIFIER":"app","MESSAGE":[27,91,50,74]}
      {"__CURSOR":"b","__REALTIME_TIMESTAMP":"2","SYSLOG_IDENTIFIER":"app","MESSAGE":null}
      {"__CURSOR":"a","__REALTIME_TIMESTAMP":"1","SYSLOG_IDENTIFIER":"kernel","PRIORITY":"6","MESSAGE":"drbd r0: conn( Connected -> Timeout )"}
      {"__CURSOR":"cut off
      """;

  @Test
  void keepsTheEntriesOfTheStackWithoutSecretsOrControlCharacters() throws IOException {
    Cluster cluster =
        PlanCasesTest.context(Path.of("src/test/resources/cases/plan/growth/applied")).cluster();
    JournalQuery.Page page =
        new JournalQuery(cluster, Optional.of(cluster.layer(new LayerName("r0"))), true)
            .parse(NODE, JOURNAL);
    assertThat(page.entries())
        .extracting(LogEntry::message)
        .containsExactly(
            "drbd r0: conn( Connected -> Timeout )",
            "(longer than 4096 bytes)",
            "\\x1b[2J",
            "drbdsetup --shared-secret=*** --protocol=C");
    assertThat(page.cursor()).contains("f");
  }
}

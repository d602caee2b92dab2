package io.cairn.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.engine.drbd.state.LastContact;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.name.LayerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether the resources of a group lost their peer by the same event. */
class GroupContactTest {
  @ParameterizedTest
  @CsvSource({
    "2026-11-20T14:05:03+0000,  2026-11-20T14:05:25+0000,  false",
    "2026-11-20T14:05:03+00:00, 2026-11-20T14:05:34+00:00, true",
    "2026-11-20T14:05:34+00:00, 2026-11-20T14:05:03+00:00, true",
    "2026-10-25T02:59:58+02:00, 2026-10-25T02:00:05+01:00, false",
    "2026-11-20T14:05:03+00:00, '',                        true",
    "'',                        '',                        true"
  })
  void lossesThatAreFarApartDiffer(String first, String last, boolean differs) throws IOException {
    String text =
        Files.readString(Path.of("src/test/resources/cases/cluster/resource-group/cluster.yaml"));
    Cluster cluster =
        ((ParseResult.Parsed) ClusterFile.parse("cluster.yaml", text)).file().cluster();
    DrbdGroup group = cluster.groupOf((Drbd) cluster.layer(new LayerName("r0")));
    Map<Drbd, LastContact> contacts = new HashMap<>();
    contacts.put(group.first(), new LastContact(first, Duration.ZERO, LastContact.End.REPLICATION));
    contacts.put(group.last(), new LastContact(last, Duration.ZERO, LastContact.End.REPLICATION));
    contacts.values().removeIf(contact -> contact.at().isEmpty());

    assertThat(new GroupContact(group, contacts).differs()).isEqualTo(differs);
  }
}

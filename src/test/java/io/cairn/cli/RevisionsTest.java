package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.Invocation;
import io.cairn.cli.Desk.CommandResult;
import io.cairn.shell.Jackson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The nodes' records of revisions and commands. */
final class RevisionsTest extends Checkouts {
  RevisionsTest(@TempDir Path folder) throws IOException {
    super(folder);
  }

  @Test
  void aRevisionIsBegunUntilItsApplyHasSucceeded() throws IOException {
    sh("touch nodes/node1/store1.broken");
    cairn(1, "ann", "apply --yes");
    sh("rm nodes/node1/store1.broken");
    cairn(0, "ann", "apply --yes --target mysql");
    apply("ann");
    apply("ann");

    assertThat(revision(1).path("state").asString()).isEqualTo("begun");
    assertThat(revision(2).path("selection")).hasToString("[\"mysql\"]");
    assertThat(revision(3).path("state").asString()).isEqualTo("complete");
    assertThat(desk.file()).content().isEqualTo(revision(3).path("text").asString());
    assertThat(record("node2", 3)).hasSameTextualContentAs(record("node1", 3));
    assertThat(record("node1", 4)).doesNotExist();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(record("node1", 3))))
        .isEqualTo("rw-------");
    assertThat(cairn(0, "ann", "history"))
        .containsPattern(
            "(?s)incomplete +cairn apply \\(revision 1\\).* complete +cairn apply \\(revision 3\\)")
        .hasLineCount(3);
  }

  @Test
  void aPlanThatWasNotApprovedIsNotRecorded() {
    cairn(1, "ann", "apply");
    assertThat(desk.records("node1")).doesNotExist();
  }

  @Test
  void aLaggingNodeGetsTheLastRevision() throws IOException {
    apply("ann");
    Files.delete(record("node2", 1));
    apply("ann");
    assertThat(record("node2", 1)).hasSameTextualContentAs(record("node1", 1));
  }

  @Test
  void aDamagedRecordIsSupersededAndOldOnesExpire() throws IOException {
    apply("ann");
    Files.writeString(record("node1", 2), "{");
    Files.writeString(record("node1", 50), "{");
    assertThat(apply("ann")).contains("revision 50 is damaged");
    assertThat(record("node2", 51)).exists();
    assertThat(record("node1", 2)).exists();
    assertThat(record("node1", 1)).doesNotExist();
  }

  @Test
  void aNodeThatCannotRecordStopsNothing() throws IOException {
    sh("touch nodes/node2-state");
    assertThat(apply("ann")).contains("revision 1 is not recorded on node2");
    assertThat(cairn(0, "ann", "move mysql node2 --yes")).contains("not in the history on node2");
  }

  @Test
  void aRecordThatBlocksStopsNothing() throws IOException {
    apply("ann");
    sh("rm nodes/node2/tools; mkfifo " + record("node2", 2));
    assertThat(apply("ann")).contains("the last revision on node2 cannot be read", "Applied");
  }

  @Test
  void historyMergesTheNodesThatAnswer() throws IOException {
    apply("ann");
    cairn(0, "ann", "move mysql node2 --yes");
    cairn(0, "ann", "move mysql node2 --yes");
    sh("sed -i '$d' nodes/node1-state/revisions/erp/history");
    assertThat(cairn(0, "ann", "history"))
        .contains(Invocation.user(), "cairn move mysql node2")
        .hasLineCount(2);

    sh("touch nodes/node1/dead");
    CommandResult said = desk.cairn("history", "--json");
    JsonNode json = Jackson.JSON.readTree(said.out());
    assertThat(said.exit()).isEqualTo(2);
    assertThat(json.findValuesAsString("command"))
        .containsExactly("cairn apply", "cairn move mysql node2");
    assertThat(json.path("unread")).hasToString("[\"node1\"]");
  }

  @Test
  void clustersThatShareANodeHaveTheirOwnRevisions() throws IOException {
    apply("ann");
    sh("mkdir bob; sed 's/^cluster: erp/cluster: shop/' cluster.yaml > bob/cluster.yaml");
    assertThat(apply("bob")).doesNotContain(NOT_SEEN);
    assertThat(cairn(1, "night", "pull node1")).contains("erp, shop");
    cairn(0, "night", "pull node1 --name shop");
    sh("cmp night/cluster.yaml bob/cluster.yaml");
  }
}

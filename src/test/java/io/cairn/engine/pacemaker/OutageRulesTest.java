package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Finding;
import io.cairn.plan.Planner;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OutageRulesTest {
  @Test
  void aPeerWithDrbdButWithoutPacemakerProvesNoReplica(@TempDir Path folder) throws IOException {
    Context context =
        EditedCase.of(
            "automatic/witness",
            folder,
            (name, text) ->
                name.endsWith(".txt")
                    ? text.replaceAll(" ro:\\w+/\\w+ ", " ro:Secondary/Secondary ")
                        .replace(
                            "cairn-primary-r0.service  active",
                            "cairn-primary-r0.service  inactive")
                        .replace(
                            "name=\"db2\" id=\"2\" online=\"true\"",
                            "name=\"db2\" id=\"2\" online=\"false\"")
                        .replaceFirst(
                            "(name=\"cairn-replica-r0\" value=)\"uptodate\"", "$1\"unusable\"")
                    : text);

    assertThat(Planner.findings(context))
        .filteredOn(finding -> finding.code().equals("HA-10"))
        .extracting(Finding::seen)
        .containsExactly("no replica is known to be current");
  }
}

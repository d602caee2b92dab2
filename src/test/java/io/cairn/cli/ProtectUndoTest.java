package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.protect.ProtectionUndo;
import io.cairn.survey.EditedCase;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A recorded switch, with faked states of DRBD: the roles, the disks, and the metadata's flags. */
class ProtectUndoTest {
  private static final String DETACHED = "Primary/Secondary Diskless/Inconsistent 1:1:1:1:1:1:0";
  private static final String TARGET = "Secondary/Primary Inconsistent/Diskless 0:0:0:1:0:0:0";
  private final Path folder;

  ProtectUndoTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Context context(String source, String peer, String marker) throws IOException {
    String stage = "= protect:stage\n| retired\n| uuid\n| switched\n| " + marker + "\n";
    EditedCase.of(
        "protect/interrupted",
        folder,
        (file, text) ->
            switch (file) {
              case "db1.txt" -> inState(text, source) + stage;
              case "db2.txt" -> peer.equals("silent") ? text : inState(text, peer);
              default -> text;
            });
    if (peer.equals("silent")) {
      Files.writeString(folder.resolve("facts/db2.txt"), "unreachable No route to host\n");
    }
    return PlanCasesTest.context(folder);
  }

  private static String inState(String facts, String state) {
    String[] words = state.split(" ", -1);
    String ids = "A106A47F3F626BD1:B107000000000000:B106000000000000:B105000000000000:";
    return facts
            .replace("| protection-pending\n", "")
            .replace("drbd-r0.service enabled inactive", "drbd-r0.service enabled active")
            .replaceFirst("\\| ids .*", "| ids " + ids + words[2])
        + "= drbd:proc\n| version: 8.4.11 (api:1/proto:86-101)\n"
        + (words[0].equals("down")
            ? ""
            : "|  0: cs:%s ro:%s ds:%s C r-----\n"
                .formatted(
                    words[0].endsWith("Unknown") ? "WFConnection" : "Connected",
                    words[0],
                    words[1]));
  }

  @ParameterizedTest
  @CsvSource({
    DETACHED + "," + TARGET,
    "Primary/Unknown Diskless/Inconsistent 1:1:1:1:1:1:0, down - 0:0:0:0:0:0:0",
    "Primary/Unknown UpToDate/Inconsistent 1:1:1:0:0:1:0, silent",
    "Primary/Unknown UpToDate/Outdated 1:1:1:0:0:1:0, silent",
    "down - 1:1:0:0:0:0:0, Secondary/Unknown Inconsistent/DUnknown 0:0:0:0:0:0:0"
  })
  void goesBackWhileThePeerIsIncomplete(String source, String peer) throws IOException {
    ProtectionUndo undo = new ProtectionUndo(context(source, peer, "label"));

    assertThat(undo.obstacle()).isEmpty();
    assertThat(undo.steps().getLast().guards().toString())
        .contains("no up-to-date peer", "holds the recorded file system")
        .doesNotContain("is primary here");
  }

  @ParameterizedTest
  @CsvSource({
    "Primary/Secondary Diskless/UpToDate 1:1:1:1:0:1:0, silent, label",
    "Primary/Unknown UpToDate/DUnknown 1:1:1:0:0:0:0, silent, label",
    "down - 1:1:0:0:0:1:0, down - 1:1:0:0:0:0:0, label",
    "down - 1:1:0:0:0:1:0, Primary/Unknown UpToDate/DUnknown 1:1:1:0:0:0:0, label",
    "Secondary/Unknown UpToDate/Outdated 1:1:0:0:0:1:0, silent, label",
    "down - 1:1:0:0:0:1:0, silent, label",
    "Primary/Unknown Diskless/DUnknown 1:1:1:1:0:1:0, silent, label",
    "down - 1:0:0:0:0:0:0, down - 0:0:0:0:0:0:0, label",
    "Primary/Unknown UpToDate/DUnknown 1:1:1:0:0:0:0, down - 1:1:0:0:0:0:0, protected",
    "down - 0:0:0:0:0:0:0, down - 0:0:0:0:0:0:0, label",
    DETACHED + "," + TARGET + ", protected"
  })
  void refusesIfThePeerMayHaveNewerData(String source, String peer, String marker)
      throws IOException {
    assertThat(new ProtectionUndo(context(source, peer, marker)).obstacle()).isPresent();
  }

  @Test
  void advisesKeepingTheOnlyCopy() throws IOException {
    Context context = context(DETACHED, TARGET, "label");

    assertThat(StatusText.of(Status.of(context), PlanCasesTest.SCREEN))
        .contains("Keep this disk", "Keep the detached disk")
        .doesNotContainPattern("(?i)replace|blank");
    assertThat(new ProtectionUndo(context).result()).contains("back it up now");
  }
}

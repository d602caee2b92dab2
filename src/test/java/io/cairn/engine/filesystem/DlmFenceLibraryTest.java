package io.cairn.engine.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.plan.Planner;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DlmFenceLibraryTest {
  @Test
  void aMissingLibraryDegradesGfs2UntilApplyLinksIt(@TempDir Path folder) throws IOException {
    Context context =
        EditedCase.of(
            "shared/done",
            folder,
            (_, text) -> text.replace("dlm-library\n| found", "dlm-library\n| missing"));
    Planner.Result planned = Planner.plan(context);

    assertThat(planned.findings()).extracting(Finding::code).contains("FS-18");
    assertThat(planned.plan().steps())
        .extracting(Step::id)
        .contains("www/dlm-library@web1", "www/dlm-library@web2");
    assertThat(new FileSystemEngine().states(context))
        .extracting(LayerState::health)
        .containsExactly(Health.DEGRADED, Health.DEGRADED);
  }
}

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

final class PlacementRulesTest {
  @Test
  void aWarningThatAllowsATakeoverDoesNotHideTheSchedulersVerdict(@TempDir Path folder)
      throws IOException {
    Context context =
        EditedCase.of(
            "automatic/witness",
            folder,
            (name, text) ->
                name.endsWith("db1.txt")
                    ? text.replace("stonith-watchdog-timeout", "other-timeout")
                        + "= pacemaker:simulation exit 1\n"
                    : text);

    assertThat(Planner.findings(context)).extracting(Finding::code).contains("HA-19", "HA-25");
  }
}

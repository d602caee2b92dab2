package io.cairn.contract.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.NewerScripts;
import io.cairn.contract.ScratchRoot;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.pacemaker.InstalledFiles;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScriptGenerationTest {
  /** Line N is the digest of generation N. No option rewrites this file. */
  private static final Path DIGESTS = Path.of("src/test/resources/script-generations.txt");

  @Test
  void changedScriptsHaveAHigherGeneration() throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    for (Path file : scriptResources()) {
      digest.update(Files.readAllBytes(file));
    }
    // these also contain shell that stands in Java
    InstalledFiles.scripts(
            PlanCasesTest.context(Path.of("src/test/resources/cases/plan/automatic/witness"))
                .cluster())
        .forEach(script -> digest.update(script.text().getBytes(StandardCharsets.UTF_8)));
    String current = HexFormat.of().formatHex(digest.digest());

    assertThat(Files.readAllLines(DIGESTS))
        .as(
            "after a change to a script, raise ScriptGeneration.CURRENT, and append %s to %s",
            current, DIGESTS)
        .hasSize(ScriptGeneration.CURRENT)
        .endsWith(current);
  }

  @Test
  void writingAScriptNeverLowersTheGeneration(@TempDir Path directory) {
    String script =
        """
        set -eu
        write() {
        %s
        cat /var/lib/cairn/generation
        }
        write
        for before in '' 0 999999; do echo "$before" > /var/lib/cairn/generation; write; done
        """
            .formatted(ScriptGeneration.RAISE);

    assertThat(new ScratchRoot(directory).run(script).lines().map(Integer::valueOf))
        .containsExactly(
            ScriptGeneration.CURRENT, ScriptGeneration.CURRENT, ScriptGeneration.CURRENT, 999_999);
  }

  @Test
  void newerScriptsAreNeitherOutdatedNorReplaced(@TempDir Path folder) throws IOException {
    Context context =
        EditedCase.of(
            "automatic/older",
            folder,
            (_, text) ->
                text.replace("= common:writers", "| script-generation 999999\n= common:writers"));
    Planner.Result planned = Planner.plan(context);

    assertThat(planned.findings())
        .extracting(Finding::code)
        .contains("NODE-42")
        .doesNotContain("HA-22");
    assertThat(new NewerScripts(context).obstacle(planned.plan().steps()).map(Finding::code))
        .contains("NODE-43");
    assertThat(
            new NewerScripts(context)
                .obstacle(
                    context.stop(context.cluster().bottomUp().getLast(), new NodeName("db1"))))
        .isEmpty();
  }

  /** The scripts of the contract and the engines, ordered by their paths within these packages. */
  private static List<Path> scriptResources() throws IOException {
    Path root = Path.of("src/main/resources/io/cairn");
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(root::relativize)
          .filter(each -> each.toString().matches("(contract|engine)/.*(?<!probe)\\.sh"))
          .sorted(Comparator.comparing(each -> each.subpath(1, each.getNameCount())))
          .map(root::resolve)
          .toList();
    }
  }
}

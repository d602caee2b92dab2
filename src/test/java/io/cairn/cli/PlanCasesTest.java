package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.Golden;
import io.cairn.app.session.AllEngines;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.contract.step.UnmetNeeds;
import io.cairn.plan.Planner;
import io.cairn.survey.RecordingBase;
import io.cairn.survey.Replay;
import io.cairn.view.FindingText;
import io.cairn.view.plan.PlanText;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusText;
import io.cairn.view.terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every folder with a README below {@code src/test/resources/cases/plan} is a cluster file, what
 * real nodes answered at a certain moment, and what Cairn says of it and would do. {@code
 * bin/capture} records one; CONTRIBUTING.md tells how.
 */
public class PlanCasesTest {
  static final Path CASES = Path.of("src/test/resources/cases/plan");
  static final Screen SCREEN = Screen.plain(120);
  private static final Engines ENGINES = AllEngines.build();

  /** A shared secret of DRBD in a configuration, and not the words that stand for one. */
  private static final Pattern SECRET =
      Pattern.compile("shared-secret\\s+(\"(?!@CAIRN_SECRET:)|[^\"\\s;*]+;)");

  /** A line of a file that a plan writes; {@link InstalledFilesTest} compares these. */
  private static final Pattern FILE_CONTENT = Pattern.compile("(?m)^ +│.*\n");

  public static List<Path> cases() throws IOException {
    try (Stream<Path> files = Files.walk(CASES)) {
      return files
          .filter(file -> file.endsWith("README") || file.endsWith("facts"))
          .map(file -> CASES.relativize(file.resolveSibling("")))
          .distinct()
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void plansAsTheCaseExpects(Path name) throws IOException {
    Path folder = CASES.resolve(name);
    assertThat(folder.resolve("README")).content().isNotBlank();
    Context context = context(folder);
    Planner.Result result = Planner.plan(context);
    SoftAssertions softly = new SoftAssertions();
    softly.check(() -> Golden.check(folder.resolve("plan.txt"), plan(result, context)));
    softly.check(() -> Golden.check(folder.resolve("findings.txt"), findings(result)));
    softly.check(
        () ->
            Golden.check(folder.resolve("status.txt"), StatusText.of(Status.of(context), SCREEN)));
    softly.check(() -> assertThat(new UnmetNeeds(result.plan().steps(), context).all()).isEmpty());
    softly.assertAll();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void holdsNoSecret(Path name) throws IOException {
    try (Stream<Path> facts = Files.list(CASES.resolve(name).resolve("facts"))) {
      assertThat(facts)
          .isNotEmpty()
          .allSatisfy(file -> assertThat(RecordingBase.read(file)).doesNotContainPattern(SECRET));
    }
  }

  @Test
  void refusesAQuestionWithoutAReply(@TempDir Path folder) throws IOException {
    copyOfFresh(folder, text -> text.replace("= node:time\n", "= node:weather\n"));
    assertThatThrownBy(() -> context(folder))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("node1.txt", "node:time", "record it again");
  }

  @Test
  void refusesAReplyThatNobodyAskedFor(@TempDir Path folder) throws IOException {
    copyOfFresh(folder, text -> text + "= node:weather\n| fair\n");
    assertThatThrownBy(() -> context(folder))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("node1.txt", "node:weather", "record it again");
  }

  private static void copyOfFresh(Path folder, UnaryOperator<String> change) throws IOException {
    copy(
        CASES.resolve("erp/fresh"),
        folder,
        (file, text) -> file.equals("node1.txt") ? change.apply(text) : text);
  }

  /** Copies the cluster file and the recordings of a case; the edit gets each name and text. */
  public static Path copy(Path from, Path to, BinaryOperator<String> edit) throws IOException {
    Files.writeString(
        to.resolve("cluster.yaml"),
        edit.apply("cluster.yaml", Files.readString(from.resolve("cluster.yaml"))));
    Path facts = Files.createDirectory(to.resolve("facts"));
    try (Stream<Path> recordings = Files.list(from.resolve("facts"))) {
      for (Path file : recordings.toList()) {
        String name = file.getFileName().toString();
        Files.writeString(facts.resolve(name), edit.apply(name, RecordingBase.read(file)));
      }
    }
    return to;
  }

  /** What the nodes of the case were asked and answered. */
  public static Context context(Path folder) throws IOException {
    Path file = folder.resolve("cluster.yaml");
    return switch (ClusterFile.parse("cluster.yaml", Files.readString(file))) {
      case ParseResult.Parsed(var parsed) ->
          Context.of(
              parsed.cluster(),
              Replay.of(folder.resolve("facts"), parsed.cluster(), ENGINES),
              ENGINES);
      case ParseResult.Rejected(var problems) -> throw new AssertionError(file + ": " + problems);
    };
  }

  private static String plan(Planner.Result result, Context context) {
    return result.isRefused()
        ? "no plan: an error stands in the way\n"
        : FILE_CONTENT
            .matcher(PlanText.withCommands(result, context.cluster(), SCREEN))
            .replaceAll("");
  }

  private static String findings(Planner.Result result) {
    String text = FindingText.of(result.findings(), SCREEN);
    return text.isEmpty() ? "none\n" : text;
  }
}

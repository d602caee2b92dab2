package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The files that the plans of {@link PlanCasesTest} write. Each path has one golden file, with each
 * distinct content once, below the cases and nodes that get it.
 */
@Tag("slow")
class InstalledFilesTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/installed");

  private record Written(String where, ManagedFile file) {
    Path golden() {
      return GOLDEN.resolve(file.path().substring(1).replace('\\', '_') + ".txt");
    }
  }

  @Test
  void thePlansWriteTheGoldenFiles() throws IOException {
    Map<Path, List<Written>> byPath =
        written().stream().collect(Collectors.groupingBy(Written::golden));

    SoftAssertions softly = new SoftAssertions();
    byPath.forEach((path, all) -> softly.check(() -> Golden.check(path, contents(all))));
    softly.assertAll();
    try (Stream<Path> files = Files.walk(GOLDEN)) {
      assertThat(files.filter(file -> Files.isRegularFile(file) && !byPath.containsKey(file)))
          .as("golden files that no plan writes; remove them")
          .isEmpty();
    }
  }

  private static List<Written> written() throws IOException {
    List<Written> written = new ArrayList<>();
    for (Path name : PlanCasesTest.cases()) {
      Context context = PlanCasesTest.context(PlanCasesTest.CASES.resolve(name));
      for (Step step : Planner.plan(context).plan().steps()) {
        for (Command command : step.commands()) {
          if (command instanceof Command.Put(var file)) {
            written.add(new Written(name + " on " + step.node(), file));
          }
        }
      }
    }
    return written;
  }

  private static String contents(List<Written> all) {
    Map<String, String> headings = new LinkedHashMap<>();
    all.forEach(
        one -> headings.merge(one.file().text(), "=== " + one.where() + "\n", String::concat));
    return headings.entrySet().stream()
        .map(each -> each.getValue() + each.getKey())
        .collect(Collectors.joining("\n"));
  }
}

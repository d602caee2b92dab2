package io.cairn.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.cluster.yaml.FileText;
import io.cairn.cluster.yaml.Problem;
import io.cairn.diagnostic.ProblemCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every folder of {@code src/test/resources/cases/cluster} is a file and what Cairn says of it. */
public class CasesTest {
  private static final Path CASES = Path.of("src/test/resources/cases/cluster");

  /**
   * Seen only in texts that are too large or too odd for a folder: {@link ClusterFileTest}, {@code
   * ComposeProjectTest}.
   */
  private static final Set<ProblemCode> WITHOUT_CASE =
      Set.of(ProblemCode.TOO_LARGE, ProblemCode.COMPOSE_TOO_LARGE);

  public static List<Path> cases() throws IOException {
    try (Stream<Path> folders = Files.list(CASES)) {
      return folders.sorted().toList();
    }
  }

  public static ParseResult parse(Path folder) throws IOException {
    return ClusterFile.parse(
        "cluster.yaml", text(folder), Map.of(), name -> read(folder.resolve(name)));
  }

  private static LocalFiles.Result read(Path file) {
    try {
      return new LocalFiles.Bytes(ByteBuffer.wrap(Files.readAllBytes(file)));
    } catch (IOException _) {
      return new LocalFiles.Unreadable("there is no such file");
    }
  }

  public static FileText text(Path folder) throws IOException {
    return FileText.of(Files.readAllBytes(folder.resolve("cluster.yaml")));
  }

  public static List<Problem> problems(ParseResult result) {
    return switch (result) {
      case ParseResult.Parsed(var file) -> file.warnings();
      case ParseResult.Rejected(var problems) -> problems;
    };
  }

  @ParameterizedTest
  @MethodSource("cases")
  void saysWhatTheCaseExpects(Path folder) throws IOException {
    assertThat(Files.readString(folder.resolve("README"))).isNotBlank();
    ParseResult result = parse(folder);
    String verdict = result instanceof ParseResult.Parsed ? "accepted\n" : "rejected\n";
    String findings =
        problems(result).stream().map(p -> "\n" + p.render()).collect(Collectors.joining());
    Golden.check(folder.resolve("findings.txt"), verdict + findings);
  }

  @Test
  void everyKindOfProblemHasACase() throws IOException {
    Set<ProblemCode> seen = new TreeSet<>(WITHOUT_CASE);
    for (Path folder : cases()) {
      problems(parse(folder)).forEach(problem -> seen.add(problem.code()));
    }
    assertThat(seen).isEqualTo(new TreeSet<>(Arrays.asList(ProblemCode.values())));
  }
}

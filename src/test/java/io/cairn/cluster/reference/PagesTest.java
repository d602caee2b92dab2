package io.cairn.cluster.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cluster.CasesTest;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ExamplesTest;
import io.cairn.cluster.grammar.LayerGrammar;
import io.cairn.cluster.grammar.LayerType;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.cluster.yaml.FileText;
import io.cairn.cluster.yaml.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PagesTest {
  private static final String HEAD =
      FilePage.EXAMPLE.substring(0, FilePage.EXAMPLE.indexOf("layers:"));

  private static final String AUTOMATIC =
      "failover: automatic\n"
          + HEAD.replaceAll(
              "(?m)^(  node(.): .*) \\}",
              "$1, fence: { redfish: \"https://10.1.9.$2/redfish/v1/Systems/1\", user: cairn } }");

  static Set<String> pages() {
    return PageWriter.pages().keySet();
  }

  static List<LayerType> types() {
    return LayerGrammar.TYPES;
  }

  @ParameterizedTest
  @MethodSource("pages")
  void pageFollowsFromTheDefinitions(String path) {
    Golden.check(Path.of(path), PageWriter.pages().getOrDefault(path, ""));
  }

  @Test
  void noPageIsLeftOfATypeThatIsGone() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("docs/layers"))) {
      Set<String> found =
          files.map(file -> file.toString().replace('\\', '/')).collect(Collectors.toSet());
      Set<String> expected = new TreeSet<>(pages());
      expected.remove("docs/cluster-file.md");
      assertThat(found).isEqualTo(expected);
    }
  }

  @Test
  void fileOfThePageIsReadWithoutAnyProblem() {
    assertThat(rendered(FilePage.EXAMPLE)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("types")
  void exampleOfATypeIsReadWithoutAnyProblem(LayerType type) {
    String head = type.word().equals("gfs2") ? AUTOMATIC : HEAD;
    assertThat(rendered(head + "layers:\n" + type.page().example().indent(2))).isEmpty();
  }

  private static List<String> rendered(String yaml) {
    LocalFiles local =
        path ->
            path.equals("wiki/compose.yaml")
                ? new LocalFiles.Bytes(
                    StandardCharsets.UTF_8.encode(
                        "services: { web: { image: wiki, ports: ['80:80'] } }"))
                : LocalFiles.NONE.read(path);
    return CasesTest.problems(
            ClusterFile.parse(
                "page.yaml", new FileText(yaml, StandardCharsets.UTF_8), Map.of(), local))
        .stream()
        .filter(problem -> !ExamplesTest.OF_A_SITE.contains(problem.code()))
        .map(Problem::render)
        .toList();
  }
}

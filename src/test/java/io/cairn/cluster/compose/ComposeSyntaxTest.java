package io.cairn.cluster.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.graph.ComposeProject;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parsers of variables, .env and ports. */
class ComposeSyntaxTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "$A/${A}|a/a",
        "$$A $${A} $1 $|$A ${A} $1 $",
        "${E:-x},${E-x},${U-x},${A:-x}|x,,x,a",
        "${E:+x},${E+x},${U+x},${A:+x}|,x,,x",
        "${A:?no}${E?no}|a",
        "${U:-${U:-$A}}}|a}",
        "${U:-{ x }}|{ x }",
        "${U-a:-b}|a:-b"
      })
  void interpolates(String text, String expected) {
    Variables variables = DotEnv.parse("A=a\nE=");
    assertThat(variables.interpolate(text, "")).isEqualTo(expected);
    assertThat(variables.unset()).isEmpty();
  }

  @Test
  void readsEachFormOfDotEnv() {
    Variables read =
        DotEnv.parse(
            "# c\nexport A = a#b # c\nB: '$A\\n'\nBARE\nC=\"$A\\t\\$A\n\" # c\nD=\nE=${D:-e}");
    assertThat(
            Stream.of("A", "B", "BARE", "C", "D", "E").map(name -> read.get(name).orElse("unset")))
        .containsExactly("a#b", "$A\\n", "unset", "a#b\t$A\n", "", "e");
  }

  @Test
  void anEscapedValueIsReadBack() {
    String letters = "an$${}\\\"' #\n=:-é";
    for (int seed = 0; seed < 2000; seed++) {
      String value =
          new Random(seed)
              .ints(seed % 20, 0, letters.length())
              .mapToObj(at -> letters.substring(at, at + 1))
              .collect(Collectors.joining());
      String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "\\$");
      assertThat(
              DotEnv.parse("A=\"" + escaped + "\"")
                  .interpolate("${A}" + value.replace("$", "$$"), ""))
          .as("seed " + seed)
          .isEqualTo(value + value);
    }
  }

  @Test
  void bothSyntaxesOfAPortAgree() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      int first = random.nextInt(1, 65534);
      var port =
          new ComposeProject.Published(
              first, first + random.nextInt(3), random.nextBoolean(), random.nextBoolean());
      String text =
          "['%1$s:%2$s:%2$s/%3$s', { host_ip: '%1$s', published: %2$s, target: 80, protocol: %3$s }]"
              .formatted(
                  port.isLoopback() ? "127.0.0.1" : List.of("", "0.0.0.0", "::", "[::]").get(i % 4),
                  first + (port.last() == first ? "" : "-" + port.last()),
                  port.isUdp() ? "udp" : "tcp");
      assertThat(
              ComposeYaml.parse(text, new Variables()).items().stream()
                  .map(entry -> new PortSyntax(_ -> {}).read(entry).orElseThrow().published()))
          .as(text)
          .containsExactly(port, port);
    }
  }

  /** The scanner reads 1024 characters at a time. */
  @Test
  void readsASurrogatePairAtTheEndOfTheScannersBuffer() {
    for (int length = 1000; length < 1050; length++) {
      String text = "[" + "x".repeat(length) + "\uD83D\uDE00, y]";
      assertThat(ComposeYaml.parse(text, new Variables()).items()).hasSize(2);
    }
  }
}

package io.cairn.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.ManagedFile;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeptEntriesTest {
  private static final List<String> PIECES =
      List.of("'", "\n", "}\n", "#", "\\", " ;;\n", "f() {\n", "é", "a b", "\"");

  /**
   * Whatever a user's health check contains, a file without some entries gets exactly these back.
   */
  @Test
  void restoresAnyOmittedEntries() {
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      List<String> all = IntStream.range(0, 5).mapToObj(number -> entry(number, random)).toList();
      List<String> declared = all.stream().filter(_ -> random.nextBoolean()).toList();
      KeptEntries installed = new KeptEntries(file(all).text());

      assertThat(installed.in(file(declared), line -> line.words().getFirst().startsWith("unit")))
          .isEqualTo(file(all));
      assertThat(installed.in(file(declared), line -> line.words().getFirst().equals("esac")))
          .isEqualTo(file(declared));
    }
  }

  private static String entry(int number, Random random) {
    String script =
        random.ints(6, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
    return "    unit%d) sh -c %s ;;\n".formatted(number, Shell.quote(script));
  }

  private static ManagedFile file(List<String> entries) {
    String body =
        "() { # a unit's check\n  case $1 in\n" + String.join("", entries) + "  esac\n}\n";
    return ManagedFile.whole("/settings", "one" + body + "\ntwo" + body);
  }
}

package io.cairn.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reading of users' commands, compared with the real dash and bash. */
final class ShellSourceTest {
  private static final List<String> PIECES =
      List.of(
          "&>",
          "[[ ",
          "<<<",
          "<<E",
          "; source ",
          "'",
          "\"",
          "\\",
          "\\c",
          "\\0101",
          "%s",
          "$",
          "${a/b}",
          "${",
          "$(",
          "$((",
          "(",
          ")",
          "`",
          "{a,b}",
          " #",
          "\n",
          "\t",
          " ",
          "a",
          "|&");

  private final Path directory;

  ShellSourceTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private String run(String shell, String script) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(shell, "-c", script)
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().retainAll(Set.of("PATH"));
    Process process = builder.start();
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        + "exit "
        + process.waitFor();
  }

  private static String example(Bashism bashism) {
    return switch (bashism) {
      case REDIRECT_BOTH -> "false &> /dev/null";
      case DUPLICATE_TO_FILE -> "true >& /dev/null";
      case PIPE_BOTH -> "echo \"$(echo a |& cat)\"";
      case DOUBLE_BRACKETS -> "if [[ a == a ]]; then echo yes; fi";
      case DOUBLE_EQUALS -> "[ \"$(echo a | cat)\" == a ]";
      case HERE_STRING -> "cat <<< a";
      case PROCESS_SUBSTITUTION -> "cat <(echo a)";
      case SOURCE -> "cat <<'E'\nit's\nE\n  source /dev/null";
      case FUNCTION -> "function f { :; }";
      case ARITHMETIC -> "(( 1 + 1 ))";
      case ARRAY -> "a=(b c)";
      case APPEND -> "a+=b";
      case ESCAPED_STRING -> "echo $'a'";
      case BUILTIN -> "true && declare a";
      case BUILTIN_OPTION -> "trap 'echo a' ERR";
      case ECHO_ESCAPES -> "echo `echo -e a`";
      // the port is invalid, so bash connects nowhere
      case NETWORK_DEVICE -> "true < /dev/tcp/127.0.0.1/no-port";
      case HIGH_DESCRIPTOR -> "exec 200> /dev/null";
      case EXPANSION -> "a=bc; echo \"${a:0:1}\"";
      case BRACES -> "echo a{,.old}";
      case PIPEFAIL -> "set -euo pipefail";
      case VARIABLE -> "echo $((EPOCHSECONDS > 0))";
    };
  }

  @ParameterizedTest
  @EnumSource(Bashism.class)
  void namesWhatDashReadsDifferentlyAndAFirstLineSelectsBash(Bashism bashism) throws Exception {
    String script = example(bashism);
    String inBash = run("bash", script);
    assertThat(Bashism.in(ShellSource.of(script))).containsExactly(bashism);
    assertThat(run("dash", Shebang.forSh("#!/bin/bash\n" + script))).isEqualTo(inBash);
    if (bashism.isCertain()) {
      assertThat(run("dash", script)).isNotEqualTo(inBash);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "true > /dev/null 2>&1 >&2",
        "true &&> /dev/null true",
        "echo a | grep [[:alpha:]]",
        "echo source a == b # &>",
        "echo $(( (1 << 2) <(3) )) $#",
        "echo ${a:-b,c} ${a%/*} ${#a} \"a$\" 'b$'",
        "bash -c 'true &> /dev/null'",
        "echo \"$(case a in a) echo \"&>\";; esac)\"",
        "cat <<-E\n\t[[ a ]]\n\tE",
        "( (echo a) ); echo {} a+=b",
        "HOSTNAME=a; echo $HOSTNAME"
      })
  void portableCommandsAreNotReported(String script) throws Exception {
    assertThat(Bashism.in(ShellSource.of(script))).isEmpty();
    assertThat(run("dash", script)).isEqualTo(run("bash", script));
  }

  private static String noise(Random random) {
    return random
        .ints(random.nextInt(1, 12), 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining());
  }

  @Test
  void quotedTextIsNeverSyntaxAndHidesNothingAfterIt() throws Exception {
    Random random = new Random(81);
    for (int round = 0; round < 100; round++) {
      String text = noise(random) + ".";
      String word =
          random.nextBoolean()
              ? Shell.quote(text)
              : '"' + text.replaceAll("[\"$`\\\\]", "\\\\$0") + '"';
      String script =
          "printf %s " + (random.nextBoolean() ? word : "\"$(printf %s " + word + ")\"");
      assertThat(run("dash", script)).isEqualTo(text + "exit 0");
      assertThat(Bashism.in(ShellSource.of(script))).as(script).isEmpty();
      assertThat(Bashism.in(ShellSource.of(script + " &> log")))
          .as(script)
          .containsExactly(Bashism.REDIRECT_BOTH);
    }
  }

  @Test
  void anyTextIsScannedToItsEnd() {
    Random random = new Random(81);
    for (int round = 0; round < 2000; round++) {
      String script = "a &> b\n" + noise(random);
      assertThat(Bashism.in(ShellSource.of(script))).as(script).contains(Bashism.REDIRECT_BOTH);
    }
  }

  @Test
  void theInterpreterGetsTheScriptUnchangedFromOneLine() throws Exception {
    Random random = new Random(81);
    for (int round = 0; round < 40; round++) {
      String script = "#!/bin/cat\na" + noise(random);
      assertThat(Shebang.forSh(script)).doesNotContain("\n");
      assertThat(run("dash", Shebang.forSh(script))).isEqualTo(script + "exit 0");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#!/bin/sh -\nexit 75",
        "#! /usr/bin/env bash\ncat\nexit 75",
        "#!/bin/bash -euo pipefail\n(exit 75) | true\ntrue",
        "#!/usr/bin/perl -w\nexit 75;"
      })
  void theExitStatusIsThatOfTheScript(String script) throws Exception {
    assertThat(run("dash", Shebang.forSh(script))).isEqualTo("exit 75");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(echo lost; exit 75) &> /dev/null", "(exit 75) &>> /dev/null; true"})
  void aRedirectionOfBashDoesNotHideAFailure(String command) throws Exception {
    assertThat(run("dash", Shebang.forSh(command, "-e"))).isEqualTo("exit 75");
  }
}

package io.cairn.shell;

import static io.cairn.shell.ShellSource.COMMAND;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Syntax of bash that dash, Debian's /bin/sh, refuses or reads differently. */
public enum Bashism {
  REDIRECT_BOTH("&>", "(?<!&)&>", "> FILE 2>&1"),
  DUPLICATE_TO_FILE(">& FILE", ">& ?[A-Za-z/.]", "> FILE 2>&1"),
  PIPE_BOTH("|&", "\\|&", "2>&1 |"),
  DOUBLE_BRACKETS("[[ ]]", COMMAND + "\\[\\[ ", "[ ]"),
  DOUBLE_EQUALS(
      "== in a test", COMMAND + "(?:\\[|test) (?:[^\\n;&|()]|\\([^()]*\\)){1,200}? == ", "="),
  HERE_STRING("<<<", "<<<", "echo TEXT | COMMAND"),
  PROCESS_SUBSTITUTION("<( ) or >( )", "[<>]\\(", "a pipe"),
  SOURCE("source", COMMAND + "source ", ". FILE"),
  FUNCTION("function", COMMAND + "function \\w", "NAME() { ...; }"),
  ARITHMETIC("(( ))", COMMAND + "(?:for ?)?\\(\\([^()]*\\)\\)", "$(( ))"),
  ARRAY("an array", "\\w\\+?=\\(", "set -- WORDS"),
  APPEND("+=", COMMAND + "\\w+\\+=", "NAME=\"${NAME}TEXT\""),
  ESCAPED_STRING("$'...'", "\\$'", "printf"),
  BUILTIN(
      "a builtin such as declare, let or pushd",
      COMMAND + "(?:declare|typeset|let|pushd|popd|shopt|mapfile|readarray|disown)(?![^\\s;])",
      ""),
  BUILTIN_OPTION(
      "an option of read, set, trap or printf",
      COMMAND + "(?:read (?:-r )?-r?[adnst]|set -[a-z]*E|printf -v|trap \\S+ ERR\\b)",
      ""),
  ECHO_ESCAPES("echo -e", COMMAND + "echo -n?en? ", "printf"),
  NETWORK_DEVICE("/dev/tcp or /dev/udp", "[<>] ?/dev/(?:tcp|udp)/", ""),
  HIGH_DESCRIPTOR("a file descriptor above 9", "(?:\\bexec|\\)) [1-9]\\d+[<>]", "3 to 9"),
  EXPANSION(
      "an expansion such as ${NAME/a/b} or ${NAME:0:8}",
      "!\\w.*|#?[\\w@*]+(?:[/^,\\[].?|:[^-=?+])",
      ""),
  BRACES("{a,b} or {1..9}", "\\{[^\\s{}]{0,200}(?:,|\\.\\.)[^\\s{}]{0,200}}", "each word"),
  PIPEFAIL("pipefail", COMMAND + "set [-a-z ]*o pipefail", ""),
  VARIABLE(
      "a variable such as $RANDOM or $HOSTNAME",
      "RANDOM|HOSTNAME|E?UID|SECONDS|EPOCHSECONDS|PIPESTATUS|OSTYPE|BASH\\w*",
      "");

  private final String syntax;
  private final Pattern pattern;
  private final String portable;

  Bashism(String syntax, String regex, String portable) {
    this.syntax = syntax;
    this.pattern = Pattern.compile(regex);
    this.portable = portable;
  }

  /** Those that the script uses. */
  public static List<Bashism> in(ShellSource source) {
    return Stream.of(values()).filter(each -> each.isIn(source)).toList();
  }

  boolean isIn(ShellSource source) {
    if (this == EXPANSION || this == VARIABLE) {
      return (this == EXPANSION ? source.expansions() : source.inherited())
          .stream().anyMatch(pattern.asMatchPredicate());
    }
    return pattern.matcher(source.code()).find();
  }

  /** Whether bash sets that variable, and dash does not. */
  public static boolean isVariable(String name) {
    return VARIABLE.pattern.matcher(name).matches();
  }

  /**
   * Braces may be meant for the program, a variable may be exported, and later versions of dash may
   * have pipefail.
   */
  public boolean isCertain() {
    return this != BRACES && this != VARIABLE && this != PIPEFAIL;
  }

  public String syntax() {
    return syntax;
  }

  /** What to write for sh; empty if there is no simple equivalent. */
  public String portable() {
    return portable;
  }
}

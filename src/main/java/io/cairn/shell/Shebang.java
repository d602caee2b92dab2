package io.cairn.shell;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command of the cluster file whose first line names its interpreter.
 *
 * @param interpreter the words of that line; unlike Linux, Cairn splits the arguments
 * @param script the whole text, so that the interpreter's line numbers are right
 */
public record Shebang(List<String> interpreter, String script) {
  private static final Pattern FIRST_LINE = Pattern.compile("\\s*#![ \\t]*(/[^\\n]*)\\n\\s*\\S");
  private static final Pattern SHELL =
      Pattern.compile("(?:\\S*/env (?:-S )?)?(?:\\S*/)?((?:ba|da|a|k|z)?sh)(?: .*)?");

  /** A container's image may lack bash. */
  private static final String BASH_OR_SH = "\"$(command -v bash || echo sh)\"";

  public Shebang {
    interpreter = List.copyOf(interpreter);
  }

  /** Empty unless a line with {@code #!} and an absolute path is followed by a script. */
  public static Optional<Shebang> of(String command) {
    Matcher line = FIRST_LINE.matcher(command);
    return line.lookingAt()
        ? Optional.of(new Shebang(List.of(line.group(1).strip().split("\\s+", -1)), command))
        : Optional.empty();
  }

  /**
   * The argument of {@code sh -c} that runs the command: itself, or one line that starts its
   * interpreter. A command with {@code &>} gets bash, if that is installed: dash would put it in
   * the background, and report success whatever its result.
   *
   * @param shellOptions for an interpreter that is a shell
   */
  public static String forSh(String command, String... shellOptions) {
    return of(command)
        .map(shebang -> shebang.line(List.of(shellOptions)))
        .orElseGet(
            () ->
                Bashism.REDIRECT_BOTH.isIn(ShellSource.of(command))
                    ? inShell(BASH_OR_SH + " " + Shell.join(List.of(shellOptions)), command)
                    : command);
  }

  /** As in {@code bash}; empty for an interpreter of another language. */
  public Optional<String> shell() {
    return Optional.of(SHELL.matcher(String.join(" ", interpreter)))
        .filter(Matcher::matches)
        .map(name -> name.group(1));
  }

  private String line(List<String> shellOptions) {
    if (shell().isEmpty()) {
      return print(script) + " | " + Shell.join(interpreter) + " /dev/fd/3 3<&0 < /dev/null";
    }
    // after "#!/bin/sh -", -c would be the name of a file
    List<String> argv =
        Stream.concat(
                interpreter.stream().filter(word -> !word.matches("--?")), shellOptions.stream())
            .toList();
    return inShell(Shell.join(argv), script);
  }

  private static String inShell(String shell, String script) {
    return "exec " + shell.strip() + " -c \"$(" + print(script) + ")\"";
  }

  /** No temporary file: a health check must not fail because a disk is full. */
  private static String print(String script) {
    return "printf %b "
        + Shell.quote(script.replace("\\", "\\\\").replace("\n", "\\n").replace("\t", "\\t"));
  }
}

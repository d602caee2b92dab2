package io.cairn.contract.step;

import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script that writes a managed file: to a temporary file, checked, old version kept, renamed
 * into place, synced.
 */
final class FileScript {
  // read and printf are shell builtins, so the secret appears in no argument list
  private static final String FILL_IN =
      """
      while IFS= read -r line; do
        case $line in
          *@CAIRN_SECRET:*@*)
            from=${line#*@CAIRN_SECRET:}
            secret=
            IFS= read -r secret < "${from%%@*}" || [ -n "$secret" ]
            printf '%s%s%s\\n' "${line%%@CAIRN_SECRET:*}" "$secret" "${line#*@CAIRN_SECRET:*@}" ;;
          *) printf '%s\\n' "$line" ;;
        esac
      done \
      """;

  /**
   * dash 0.5.12 drops a byte from a line of a here-document that begins like the delimiter and goes
   * on with a non-ASCII character, such as {@code Cé}.
   */
  private static final Pattern MISREAD_BY_DASH = Pattern.compile("(?m)^C[A-Z_]*\\P{ASCII}");

  private FileScript() {}

  static String of(ManagedFile file) {
    return file.content() instanceof ManagedFile.Content.Without
        ? "if [ -e %s ]; then\n%s\nfi".formatted(Shell.quote(file.path()), written(file))
        : written(file);
  }

  private static String written(ManagedFile file) {
    String path = Shell.quote(file.path());
    String beside = Shell.quote(file.path() + ".cairn-new");
    StringBuilder script =
        new StringBuilder(ScriptGeneration.isScript(file) ? ScriptGeneration.RAISE : "");
    script.append("mkdir -p ").append(Shell.quote(parent(file.path()))).append('\n');
    // created with its final mode, so that a secret is at no time readable by others
    script.append("( umask 077; : > ").append(beside).append(" )\n");
    switch (file.content()) {
      case ManagedFile.Content.Whole(var text) -> hereDocument(script, text, "> " + beside);
      case ManagedFile.Content.Verbatim(var text) -> printed(script, text, beside);
      case ManagedFile.Content.Block block -> {
        script.append("if [ -e ").append(path).append(" ]; then\n");
        script.append(rest(block, path, beside)).append("fi\n");
        hereDocument(
            script, block.begin() + "\n" + block.text() + block.end() + "\n", ">> " + beside);
      }
      case ManagedFile.Content.Without(var block) -> script.append(rest(block, path, beside));
    }
    script.append("chmod ").append(file.mode()).append(' ').append(beside).append('\n');
    check(script, file, beside);
    String kept =
        Shell.quote(ManagedFile.BACKUPS + "/" + file.path().substring(1).replace('/', '+'));
    script.append("if [ -e ").append(path).append(" ]; then ( umask 077; kept=").append(kept);
    script.append(".$(date -u +%Y%m%dT%H%M%SZ); mkdir -p ").append(ManagedFile.BACKUPS);
    script.append(" && cp -p ").append(path).append(" \"$kept\" && sync \"$kept\" ); fi\n");
    // two lines, not &&: set -e ignores a failure on the left of &&
    script.append("sync ").append(beside).append('\n');
    script.append("mv -f ").append(beside).append(' ').append(path).append('\n');
    // syncs the directory entry, or a power loss could lose a new file
    script.append("sync ").append(Shell.quote(parent(file.path())));
    return script.toString();
  }

  // without its last line the end of a block is unknown, and the text after it is not Cairn's
  private static String rest(ManagedFile.Content.Block block, String path, String beside) {
    return Script.of(
            """
            awk -v b=@begin@ -v e=@end@ '$0 == b { skip = 1 } !skip { print } $0 == e { skip = 0 } END { exit skip }' @path@ > @candidate@ || {
              echo @error@ >&2; rm -f @candidate@; exit 1
            }
            """)
        .with("begin", block.begin())
        .with("end", block.end())
        .withShell("path", path)
        .withShell("candidate", beside)
        .with(
            "error",
            "%s lacks the line '%s', so the end of that block is unknown: restore the line, or remove the block manually"
                .formatted(path, block.end()))
        .text();
  }

  private static void check(StringBuilder script, ManagedFile file, String beside) {
    if (file.check().isEmpty()) {
      return;
    }
    List<String> argv =
        file.check().stream()
            .map(a -> a.replace(ManagedFile.CANDIDATE, file.path() + ".cairn-new"))
            .toList();
    script.append("if ! ").append(Shell.join(argv)).append(" > /dev/null; then ");
    script.append("echo 'validation failed for the new ").append(file.path());
    script.append("; the old file is kept' >&2; rm -f ").append(beside).append("; exit 1; fi\n");
  }

  private static void printed(StringBuilder script, String text, String file) {
    int end = text.lastIndexOf('\n') + 1;
    if (end > 0) {
      script.append(printLines(text.substring(0, end))).append(" >> ").append(file).append('\n');
    }
    if (end < text.length()) {
      script.append("printf %s ").append(Shell.quote(text.substring(end)));
      script.append(" >> ").append(file).append('\n');
    }
  }

  /** Shell that prints a text which ends with a newline. */
  private static String printLines(String text) {
    return Stream.of(text.substring(0, text.length() - 1).split("\n", -1))
        .map(line -> " \\\n  " + Shell.quote(line))
        .collect(Collectors.joining("", "printf '%s\\n'", ""));
  }

  private static void hereDocument(StringBuilder script, String text, String redirection) {
    String lines = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    String writer = (text.contains(ManagedFile.SECRET) ? FILL_IN : "cat ") + redirection;
    if (MISREAD_BY_DASH.matcher(text).find()) {
      script.append(printLines(lines)).append(" | ").append(writer).append('\n');
      return;
    }
    String end = "CAIRN_END";
    while (text.contains(end)) {
      end += "_";
    }
    script.append(writer).append(" <<'").append(end).append("'\n");
    script.append(lines).append(end).append('\n');
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }
}

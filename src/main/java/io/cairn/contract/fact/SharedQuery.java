package io.cairn.contract.fact;

import java.util.List;

/**
 * One call of a tool that answers several probes of a survey.
 *
 * <p>It runs just before the first probe that names it, under that probe's deadline, and leaves the
 * answer in shell variables. A probe names only a tool that it would call anyway, so a hung tool
 * blocks no further probe. After a failure, and outside a survey, the probe calls the tool itself.
 *
 * @param name a part of a shell variable's name; queries of the same name run once
 * @param script the body of a shell function, which sets only variables that begin with {@code
 *     shared_NAME}; its exit status is kept in {@code shared_NAME_exit}
 * @param arguments what this probe asks about; the script gets those of all probes
 * @param readsDevices whether one probe's hung device would block the call for all. Such a query
 *     has a deadline of its own, and after that the probes ask separately
 */
public record SharedQuery(
    String name, String script, List<String> arguments, boolean readsDevices) {
  /** Each package's name, version and state, separated by tabs. */
  public static final String PACKAGE_LIST =
      "dpkg-query -W -f '${Package}\\t${Version}\\t${db:Status-Status}\\n'";

  /** The output of {@link #PACKAGE_LIST}. */
  public static final SharedQuery PACKAGES = of("packages", PACKAGE_LIST);

  /** Pacemaker's CIB. It may contain passwords, and is written to no file. */
  public static final SharedQuery CIB = of("cib", "timeout 20 cibadmin --query");

  public SharedQuery {
    arguments = List.copyOf(arguments);
  }

  public SharedQuery(String name, String script, List<String> arguments) {
    this(name, script, arguments, false);
  }

  /** A query that keeps a command's output in {@code shared_NAME}. */
  public static SharedQuery of(String name, String command) {
    return new SharedQuery(name, "shared_%s=$(%s)".formatted(name, command), List.of());
  }

  /** A shell condition: the query has run, and succeeded. */
  public String answered() {
    return "[ \"${shared_%s_exit-}\" = 0 ]".formatted(name);
  }

  /** The output as a shell word. */
  public String output() {
    return "\"${shared_%s-}\"".formatted(name);
  }

  /** Shell that prints the output, or runs {@code otherwise} if there is none. */
  public String printOr(String otherwise) {
    return "if %s && [ -n %s ]; then printf '%%s\\n' %s; else\n%s\nfi\n"
        .formatted(answered(), output(), output(), otherwise.strip());
  }

  /**
   * Shell that runs {@code body} for each {@code $line} of the output, with file name patterns
   * turned off, or {@code otherwise} if there is no answer. It splits the text, because {@code
   * read} makes a system call for each byte.
   */
  public String forEachLineOr(String body, String otherwise) {
    return """
        if %s; then
          set -f; IFS='
        '
          for line in ${shared_%s-}; do
            unset IFS
        %s  done
          set +f; unset IFS
        else
        %s
        fi
        """
        .formatted(answered(), name, body.indent(4), otherwise.strip());
  }
}

package io.cairn.lab.scenario;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of a statement that has an exit code and an output. */
sealed interface Command {
  /**
   * A run of Cairn.
   *
   * @param commit an older version to run instead of the working tree
   * @param typed the answer to a prompt
   */
  record Cairn(Optional<String> commit, List<String> arguments, Optional<String> typed)
      implements Command {
    private static final Pattern NAME = Pattern.compile("cairn(?:@(\\p{XDigit}+))?");
    private static final Pattern ARGUMENT = Pattern.compile("'[^']*'|\\S+");
  }

  record On(List<String> nodes, String script) implements Command {}

  /** A shell script on this computer, in the directory of the cluster file. */
  record Local(String script) implements Command {}

  static Command parse(Split verb) {
    if (verb.word().equals("local")) {
      return new Local(verb.rest());
    }
    if (verb.word().equals("on")) {
      return new On(verb.next().list(), verb.next().rest());
    }
    Matcher name = Cairn.NAME.matcher(verb.word());
    if (!name.matches()) {
      throw new IllegalArgumentException("unknown command: " + verb.word());
    }
    List<String> parts = List.of(verb.rest().split(" <<< ", 2));
    return new Cairn(
        Optional.ofNullable(name.group(1)),
        Cairn.ARGUMENT
            .matcher(parts.getFirst())
            .results()
            .map(each -> each.group().replaceFirst("^'(.*)'$", "$1"))
            .toList(),
        parts.stream().skip(1).findFirst());
  }
}

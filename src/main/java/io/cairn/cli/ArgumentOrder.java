package io.cairn.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The normalized command line: options before a command are moved behind it. */
final class ArgumentOrder {
  private final CommandLine program;

  /** The options, of any command, that take a separate value argument. */
  private final Set<String> withValue = new HashSet<>();

  private ArgumentOrder(CommandLine program) {
    this.program = program;
    collect(program);
  }

  /** Reorders the arguments: {@code --lab status} becomes {@code status --lab}. */
  static String[] arranged(CommandLine program, String... words) {
    return new ArgumentOrder(program).arranged(List.of(words)).toArray(String[]::new);
  }

  private void collect(CommandLine command) {
    command.getCommandSpec().options().stream()
        .filter(option -> option.arity().max() > 0)
        .map(OptionSpec::names)
        .forEach(names -> withValue.addAll(Arrays.asList(names)));
    command.getSubcommands().values().forEach(this::collect);
  }

  private List<String> arranged(List<String> words) {
    List<String> path = new ArrayList<>();
    List<String> before = new ArrayList<>();
    CommandLine command = program;
    int next = 0;
    while (next < words.size() && !command.getSubcommands().isEmpty()) {
      String word = words.get(next);
      CommandLine below = command.getSubcommands().get(word);
      if (below != null) {
        command = below;
        path.add(word);
      } else if (command.getCommandSpec().findOption(word) != null) {
        path.add(word);
      } else if (word.startsWith("-") && !word.equals("--")) {
        before.add(word);
        if (takesNext(word) && next + 1 < words.size()) {
          next++;
          before.add(words.get(next));
        }
      } else {
        break;
      }
      next++;
    }
    if (!command.getSubcommands().isEmpty()) {
      // there is no command to move the options behind
      return words;
    }
    path.addAll(before);
    path.addAll(words.subList(next, words.size()));
    return path;
  }

  /** Whether the option's value is the next word: not in {@code --file=a} and {@code -fa}. */
  private boolean takesNext(String word) {
    if (word.startsWith("--")) {
      return withValue.contains(word);
    }
    // short options can be combined: -vf FILE
    for (int i = 1; i < word.length(); i++) {
      if (withValue.contains("-" + word.charAt(i))) {
        return i == word.length() - 1;
      }
    }
    return false;
  }
}

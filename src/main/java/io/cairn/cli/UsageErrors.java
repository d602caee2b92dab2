package io.cairn.cli;

import io.cairn.cluster.grammar.NearestName;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The messages for a command line that does not parse. */
final class UsageErrors {
  private UsageErrors() {}

  static String words(ParameterException wrong) {
    if (!(wrong instanceof UnmatchedArgumentException unmatched)) {
      return String.valueOf(wrong.getMessage());
    }
    String word = unmatched.getUnmatched().getFirst();
    if (unmatched.isUnknownOption()) {
      return "Unknown option '%s'%s".formatted(word, instead(unmatched, word));
    }
    return wrong.getCommandLine().getSubcommands().isEmpty()
        ? "One word too many: '" + word + "'"
        : "Unknown command '" + word + "'";
  }

  /** The command that was mistyped. For 'stauts', picocli would suggest 'start' first. */
  static Optional<String> nearestCommand(ParameterException wrong) {
    CommandLine parent = wrong.getCommandLine();
    return wrong instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()
        ? NearestName.of(unmatched.getUnmatched().getFirst(), parent.getSubcommands().keySet())
            .map(name -> parent.getCommandSpec().qualifiedName() + " " + name)
        : Optional.empty();
  }

  /** Cairn's equivalent of another program's option. */
  private static String instead(UnmatchedArgumentException wrong, String option) {
    boolean isApply = wrong.getCommandLine().getCommandName().equals("apply");
    return isApply && option.equals("--dry-run")
        ? ". To see what apply would do, use 'cairn plan'."
        : "";
  }
}

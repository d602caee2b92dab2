package io.cairn.provider.openstack;

import java.util.List;

/**
 * One operation in the cloud.
 *
 * @param says a one-sentence description
 * @param command the arguments of {@code openstack}
 * @param until its completion criterion
 */
record CloudStep(String says, List<String> command, Until until) {
  CloudStep {
    command = List.copyOf(command);
  }

  /** The completion criterion of a step. */
  sealed interface Until {
    /** Completion as soon as the client returns. */
    record Returned() implements Until {}

    /** Completion when the resource has that status. */
    record Status(CloudFacts.Kind kind, String name, String status) implements Until {}
  }

  /** Whether the step needs a running instance. */
  boolean needsMachine() {
    return command.subList(0, 2).equals(List.of("server", "add"));
  }

  /** The plan symbol: {@code +} creates, {@code ~} changes, {@code -} deletes. */
  String mark() {
    // the last word is an arbitrary name, not a verb
    List<String> words = command.subList(0, command.size() - 1);
    if (words.contains("delete") || words.contains("remove")) {
      return "-";
    }
    return words.contains("set") || words.contains("unset") ? "~" : "+";
  }

  /** Whether the step creates a resource of that kind. */
  boolean makes(CloudFacts.Kind kind) {
    int words = kind.words().size();
    return command.size() > words
        && command.subList(0, words).equals(kind.words())
        && command.get(words).equals("create");
  }

  /** The value of an option, which the command must have. */
  String option(String name) {
    return command.get(command.indexOf(name) + 1);
  }

  static CloudStep of(String says, String... command) {
    return new CloudStep(says, List.of(command), new Until.Returned());
  }
}

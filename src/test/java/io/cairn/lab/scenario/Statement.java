package io.cairn.lab.scenario;

import java.util.List;
import java.util.regex.Pattern;

/** One action or assertion of a scenario. */
sealed interface Statement {
  record Cairn(List<String> arguments, int exit) implements Statement {}

  record On(List<String> nodes, String script, int exit) implements Statement {}

  record Install(List<String> nodes, String program) implements Statement {}

  record AwaitOn(String node, String script) implements Statement {}

  record AwaitHealthy() implements Statement {}

  record Output(Pattern pattern, boolean isExpected) implements Statement {}

  record Edit(String from, String to) implements Statement {}

  record Do(String section) implements Statement {}

  record PowerOffAll() implements Statement {}

  record AcceptBackups(String node) implements Statement {}

  /** Throws {@link IllegalArgumentException} unless the text is a statement. */
  static Statement parse(String text) {
    if (text.equals("await healthy")) {
      return new AwaitHealthy();
    }
    if (text.equals("power off all")) {
      return new PowerOffAll();
    }
    Split verb = Split.of(text);
    return switch (verb.word()) {
      case "exit" -> command(verb.next().next(), Integer.parseInt(verb.next().word()));
      case "until" -> new AwaitOn(verb.next().word(), verb.next().rest());
      case "says", "lacks" ->
          new Output(Pattern.compile(verb.rest(), Pattern.MULTILINE), verb.word().equals("says"));
      case "install" -> new Install(List.of(verb.next().word().split(",")), verb.next().rest());
      case "edit" -> edit(verb.rest());
      case "do" -> new Do(verb.rest());
      case "accept-backups" -> new AcceptBackups(verb.rest());
      default -> command(verb, 0);
    };
  }

  private static Statement command(Split verb, int exit) {
    return switch (verb.word()) {
      case "cairn" -> new Cairn(List.of(verb.rest().split("\\s+")), exit);
      case "on" -> new On(List.of(verb.next().word().split(",")), verb.next().rest(), exit);
      default -> throw new IllegalArgumentException("unknown command: " + verb.word());
    };
  }

  private static Statement edit(String text) {
    String[] parts = text.replace("\\n", "\n").split(" => ", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException("expected: edit OLD => NEW");
    }
    return new Edit(parts[0], parts[1]);
  }

  /** A word, and the text after that word, which is never empty. */
  record Split(String word, String rest) {
    static Split of(String text) {
      String[] parts = text.strip().split("\\s+", 2);
      if (parts.length < 2) {
        throw new IllegalArgumentException("an argument is missing after: " + text);
      }
      return new Split(parts[0], parts[1]);
    }

    Split next() {
      return of(rest);
    }
  }
}

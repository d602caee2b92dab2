package io.cairn.lab.scenario;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** One action or assertion of a scenario. */
sealed interface Statement {
  /** Without an exit code, any is accepted. */
  record Run(Command command, OptionalInt exit) implements Statement {}

  record Until(Command command) implements Statement {}

  /** Runs in the background; a scenario has one such command at a time. */
  record Start(Command command) implements Statement {}

  record AwaitOutput(Pattern pattern) implements Statement {}

  record AwaitExit(OptionalInt exit) implements Statement {}

  record Same(Command command) implements Statement {}

  record Output(Pattern pattern, boolean isExpected) implements Statement {
    boolean holdsFor(String output) {
      return pattern.matcher(output).find() == isExpected;
    }
  }

  record Eventually(Output output) implements Statement {}

  record Capture(String name, Pattern pattern) implements Statement {}

  record Install(List<String> nodes, Path script) implements Statement {}

  record AwaitHealthy() implements Statement {}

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
      case "exit" -> new Run(Command.parse(verb.next().next()), exit(verb.next().word()));
      case "until" -> new Until(Command.parse(verb.next()));
      case "start" -> new Start(Command.parse(verb.next()));
      case "await" -> await(verb.next());
      case "same" -> new Same(Command.parse(verb.next()));
      case "says", "lacks" -> output(verb);
      case "eventually" -> new Eventually(output(verb.next()));
      case "capture" -> new Capture(verb.next().word(), pattern(verb.next().rest()));
      case "install" ->
          new Install(
              verb.next().list(), ScenarioFile.FIXTURES.resolve(verb.next().rest() + ".sh"));
      case "edit" -> edit(verb.rest());
      case "do" -> new Do(verb.rest());
      case "accept-backups" -> new AcceptBackups(verb.rest());
      default -> new Run(Command.parse(verb), OptionalInt.of(0));
    };
  }

  private static Statement await(Split event) {
    return switch (event.word()) {
      case "output" -> new AwaitOutput(pattern(event.rest()));
      case "exit" -> new AwaitExit(exit(event.rest()));
      default ->
          throw new IllegalArgumentException("expected healthy, output or exit: " + event.word());
    };
  }

  private static OptionalInt exit(String word) {
    return word.equals("any") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(word));
  }

  private static Output output(Split verb) {
    return switch (verb.word()) {
      case "says" -> new Output(pattern(verb.rest()), true);
      case "lacks" -> new Output(pattern(verb.rest()), false);
      default -> throw new IllegalArgumentException("expected says or lacks: " + verb.word());
    };
  }

  private static Pattern pattern(String text) {
    return Pattern.compile(text, Pattern.MULTILINE);
  }

  private static Statement edit(String text) {
    String[] parts = text.replace("\\n", "\n").split(" =>( |(?=\\n)|\\z)", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException("expected: edit OLD => NEW");
    }
    return new Edit(parts[0], parts[1]);
  }
}

package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Timeouts;

/** The keys {@code start-timeout} and {@code stop-timeout}. */
final class TimeoutGrammar {
  private static final String START = "start-timeout";
  private static final String STOP = "stop-timeout";

  private TimeoutGrammar() {}

  static Key start(String otherwise) {
    return key(START, otherwise, "a start, and then the first answer to `ready`,");
  }

  static Key stop(String otherwise) {
    return key(STOP, otherwise, "a clean shutdown");
  }

  private static Key key(String name, String otherwise, String phase) {
    return Key.optional(
        name,
        new Shape.Text(TextRule.LONG_TIMEOUT),
        otherwise,
        "How long " + phase + " [may take](../timeouts.md): 10s to 12h.",
        "30m");
  }

  static Timeouts read(Value.Fields layer) {
    return new Timeouts(
        layer.word(START).flatMap(word -> Timeouts.parse(word.text())),
        layer.word(STOP).flatMap(word -> Timeouts.parse(word.text())));
  }
}

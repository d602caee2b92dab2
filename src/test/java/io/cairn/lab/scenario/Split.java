package io.cairn.lab.scenario;

import java.util.List;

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

  /** The word, split at its commas. */
  List<String> list() {
    return List.of(word.split(","));
  }
}

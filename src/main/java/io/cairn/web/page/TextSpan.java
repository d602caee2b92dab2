package io.cairn.web.page;

import java.util.List;
import java.util.stream.IntStream;

/** A part of a sentence: prose, or a command that stood between backticks. */
record TextSpan(String text, boolean isCode) {
  static List<TextSpan> of(String sentence) {
    String[] parts = sentence.split("`");
    return IntStream.range(0, parts.length)
        .mapToObj(index -> new TextSpan(parts[index], index % 2 == 1))
        .toList();
  }
}

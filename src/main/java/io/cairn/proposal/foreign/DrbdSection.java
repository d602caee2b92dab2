package io.cairn.proposal.foreign;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A section of drbd.conf(5), as in {@code on db1 { disk /dev/sda3; }}.
 *
 * @param lines the words of each statement
 */
record DrbdSection(List<String> head, List<List<String>> lines, List<DrbdSection> inner) {
  /** DRBD nests sections four deep at most. */
  private static final int DEEPEST = 8;

  private static final Pattern TOKEN =
      Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|([{};])|([^\\s{};\"#]++)|#.*+");

  private DrbdSection(List<String> head) {
    this(List.copyOf(head), new ArrayList<>(), new ArrayList<>());
  }

  /** A whole file, as a section without a head. */
  @SuppressWarnings("JdkObsolete") // hitEnd() tells that find() has reached the end of the file
  static DrbdSection parse(String text) {
    DrbdSection file = new DrbdSection(List.of());
    Matcher token = TOKEN.matcher(text.replace("\ufeff", ""));
    // a stray closing brace must not hide the rest of the file
    while (!token.hitEnd() || token.hasMatch()) {
      file.fill(token, 0);
    }
    return file;
  }

  private void fill(Matcher token, int depth) {
    List<String> words = new ArrayList<>();
    while (depth < DEEPEST && token.find()) {
      switch (Objects.requireNonNullElse(token.group(2), "")) {
        case "}" -> {
          return;
        }
        case "{" -> {
          DrbdSection section = new DrbdSection(words);
          section.fill(token, depth + 1);
          inner.add(section);
          words.clear();
        }
        case ";" -> {
          if (!words.isEmpty()) {
            lines.add(List.copyOf(words));
          }
          words.clear();
        }
        default ->
            Stream.of(token.group(1), token.group(3)).filter(Objects::nonNull).forEach(words::add);
      }
    }
  }

  boolean is(String keyword) {
    return !head.isEmpty() && head.getFirst().equals(keyword);
  }

  List<DrbdSection> sections(String keyword) {
    return inner.stream().filter(section -> section.is(keyword)).toList();
  }

  /** The arguments of the first statement with that keyword, here or in the first volume. */
  Optional<List<String>> arguments(String keyword) {
    return lines.stream()
        .filter(line -> line.size() > 1 && line.getFirst().equals(keyword))
        .map(line -> line.subList(1, line.size()))
        .findFirst()
        .or(() -> sections("volume").stream().findFirst().flatMap(it -> it.arguments(keyword)));
  }
}

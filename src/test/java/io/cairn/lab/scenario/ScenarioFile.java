package io.cairn.lab.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parsed file of a scenario or a fixture. */
record ScenarioFile(
    String name, Map<String, List<String>> headers, Map<String, List<Line>> sections) {
  static final Path DIRECTORY = Path.of("scenarios");
  static final Path FIXTURES = DIRECTORY.resolve("fixtures");

  /** The name of the statements before the first section. */
  static final String MAIN = "";

  private static final Pattern HEADER = Pattern.compile("(fixture|proves|covers|file): +(\\S.*)");
  private static final Pattern SECTION = Pattern.compile("-- (\\S+) --");

  private static final Pattern CONDITIONAL = Pattern.compile("(?s)\\[(\\S+)] +(.*)");

  /** A statement, with its file and line number. */
  record Line(String place, Optional<String> condition, Statement statement) {
    boolean appliesTo(Fixture fixture) {
      return condition.map(fixture::meets).orElse(true);
    }
  }

  static ScenarioFile read(Path file) {
    try {
      return parse(file.getFileName().toString(), Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ScenarioFile parse(String fileName, String text) {
    Map<String, List<String>> headers = new LinkedHashMap<>();
    List<Line> section = new ArrayList<>();
    Map<String, List<Line>> sections = new LinkedHashMap<>(Map.of(MAIN, section));
    List<String> lines = text.lines().map(String::stripTrailing).toList();
    int next = 0;
    while (next < lines.size()) {
      String line = lines.get(next++);
      String place = fileName + ":" + next;
      Matcher header = HEADER.matcher(line);
      Matcher title = SECTION.matcher(line);
      if (header.matches()) {
        headers.computeIfAbsent(header.group(1), _ -> new ArrayList<>()).add(header.group(2));
      } else if (title.matches()) {
        section = sections.computeIfAbsent(title.group(1), _ -> new ArrayList<>());
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        StringBuilder whole = new StringBuilder(line);
        while (next < lines.size() && lines.get(next).startsWith("  ")) {
          whole.append('\n').append(lines.get(next++).substring(2));
        }
        section.add(line(place, whole.toString()));
      }
    }
    return new ScenarioFile(fileName.replaceFirst("\\.txt$", ""), headers, sections);
  }

  private static Line line(String place, String text) {
    try {
      Matcher conditional = CONDITIONAL.matcher(text);
      return conditional.matches()
          ? new Line(
              place, Optional.of(conditional.group(1)), Statement.parse(conditional.group(2)))
          : new Line(place, Optional.empty(), Statement.parse(text));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
    }
  }

  /** The values of a required header. */
  List<String> header(String key) {
    return Optional.ofNullable(headers.get(key))
        .orElseThrow(() -> new IllegalArgumentException(name + " has no header " + key));
  }

  List<Line> section(String title) {
    return Optional.ofNullable(sections.get(title))
        .orElseThrow(() -> new IllegalArgumentException(name + " has no section " + title));
  }
}

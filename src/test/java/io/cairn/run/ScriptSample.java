package io.cairn.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A few of many similar scripts, which together have every form of line that occurs in any of them.
 * Lines have the same form if they differ only in literal arguments, such as names and sizes.
 */
final class ScriptSample {
  private static final Pattern PATH_OR_NUMBER =
      Pattern.compile("(?<![\\w/.:@+,$-])(?=[\\w:@+,-]*[/\\d.])[\\w/.:@+,-]++");
  private static final Pattern QUOTED_WORDS = Pattern.compile("(?<=[ =])'[\\w/.:@+, =\\\\-]++'");
  private static final Pattern ARGUMENTS =
      Pattern.compile("(?<=[\\w\"'] |=)(?<!then |else |if |do )[\\w/.:@+, -]++(?!=)");
  private static final Pattern READ = Pattern.compile("\\$\\{?([a-z]\\w*)");
  private static final Pattern ASSIGNED = Pattern.compile("(?<![\\w-])(\\w++)=");

  private ScriptSample() {}

  private record Line(String form, List<String> reads, List<String> assigns) {
    static Line of(String text) {
      String form = text.strip();
      for (Pattern literal : List.of(PATH_OR_NUMBER, QUOTED_WORDS, ARGUMENTS)) {
        form = literal.matcher(form).replaceAll("_");
      }
      return new Line(form, variables(READ, text), variables(ASSIGNED, text));
    }

    private static List<String> variables(Pattern use, String text) {
      return use.matcher(text).results().map(found -> found.group(1)).toList();
    }
  }

  /** Drops each script, the longest first, whose forms all occur in the remaining ones. */
  static List<String> of(Set<String> scripts) {
    Map<String, Line> parsed = new HashMap<>();
    Map<String, Set<String>> forms =
        new TreeMap<>(
            Comparator.comparingInt(String::length)
                .reversed()
                .thenComparing(Comparator.naturalOrder()));
    for (String script : scripts) {
      forms.put(
          script,
          forms(script.lines().map(line -> parsed.computeIfAbsent(line, Line::of)).toList()));
    }
    Map<String, Integer> counts = new HashMap<>();
    forms.values().forEach(own -> own.forEach(form -> counts.merge(form, 1, Integer::sum)));
    List<String> sample = new ArrayList<>();
    forms.forEach(
        (script, own) -> {
          if (own.stream().anyMatch(form -> counts.getOrDefault(form, 0) == 1)) {
            sample.add(script);
          } else {
            own.forEach(form -> counts.merge(form, -1, Integer::sum));
          }
        });
    return sample;
  }

  /** A line has another form in a script that lacks the assignment of one of its variables. */
  private static Set<String> forms(List<Line> lines) {
    Set<String> assigned = new HashSet<>();
    lines.forEach(line -> assigned.addAll(line.assigns()));
    return lines.stream()
        .map(
            line ->
                assigned.containsAll(line.reads())
                    ? line.form()
                    : line.form()
                        + line.reads().stream().filter(name -> !assigned.contains(name)).toList())
        .collect(Collectors.toSet());
  }
}

package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A generated file as a node has it now, from which the entries of {@link OmittedLayers} are
 * carried over. They keep their places, so a file in which nothing else changes is not written at
 * all.
 */
public record KeptEntries(String installed) {
  /** A line of shell; a quoted script goes on over line breaks. */
  private static final Pattern LINE =
      Pattern.compile("(?:[^'#\\\\\\n]++|\\\\.|'[^']*+'|#[^\\n]*+)*+\\n");

  private static final Pattern FUNCTION = Pattern.compile("(\\w+)\\(\\) \\{(?: #.*)?\\n");

  /**
   * One line, with its line break.
   *
   * @param function the shell function that the line is part of, or an empty string
   */
  public record Line(String function, String text) {
    /** The words of the line, for those that are names: quotes are dropped, and not interpreted. */
    public List<String> words() {
      return List.of(text.replace("'", "").strip().split("[\\s)=]+"));
    }
  }

  public static KeptEntries of(String path, NodeFacts facts) {
    return new KeptEntries(facts.file(path).found().orElse(""));
  }

  /** The declared entries, and each kept one behind its predecessor among the installed. */
  public static <T> List<T> merge(List<T> declared, List<T> installed, Predicate<T> isKept) {
    List<T> all = new ArrayList<>(declared);
    int next = 0;
    for (T entry : installed) {
      if (all.contains(entry)) {
        next = all.indexOf(entry) + 1;
      } else if (isKept.test(entry)) {
        all.add(next++, entry);
      }
    }
    return List.copyOf(all);
  }

  /** The declared file with the kept lines, except those of a function that the file lacks. */
  public ManagedFile in(ManagedFile declared, Predicate<Line> isKept) {
    if (lines().stream().noneMatch(isKept)) {
      return declared;
    }
    List<Line> own = new KeptEntries(declared.text()).lines();
    Set<String> functions = own.stream().map(Line::function).collect(Collectors.toSet());
    String text =
        merge(own, lines(), isKept.and(line -> functions.contains(line.function()))).stream()
            .map(Line::text)
            .collect(Collectors.joining());
    return new ManagedFile(
        declared.path(), declared.mode(), new ManagedFile.Content.Whole(text), declared.check());
  }

  /** The words that the file assigns to that shell variable. */
  public List<String> variable(String name) {
    return lines().stream()
        .filter(line -> line.text().startsWith(name + "="))
        .flatMap(line -> line.words().stream().skip(1))
        .toList();
  }

  public List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    String function = "";
    for (String text : LINE.matcher(installed).results().map(MatchResult::group).toList()) {
      Matcher begin = FUNCTION.matcher(text);
      function = begin.matches() ? begin.group(1) : function;
      lines.add(new Line(function, text));
      function = text.equals("}\n") ? "" : function;
    }
    return lines;
  }
}

package io.cairn.view;

import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Finding.Severity;
import io.cairn.graph.unit.Plural;
import io.cairn.view.format.Json;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text view of findings: severity, code and title; location and actual value; expected value;
 * reason; and the fix on a line of its own.
 *
 * <p>Single-line texts are wrapped to the screen, except the fix, which may be a command to paste.
 * Multi-line texts (a source line with its caret) are not wrapped.
 */
public final class FindingText {
  private static final String INDENT = "  ";

  private FindingText() {}

  /** The findings, errors first and without duplicates; empty if there are none. */
  public static String of(List<Finding> findings, Screen screen) {
    return sorted(findings).stream()
        .map(finding -> String.join("\n", lines(finding, screen)) + "\n")
        .collect(Collectors.joining("\n"));
  }

  /** As in {@code 2 errors, 1 warning}; {@code nothing found} for none. */
  public static String count(List<Finding> findings) {
    String counts =
        Arrays.stream(Severity.values())
            .map(severity -> count(sorted(findings), severity))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", "));
    return counts.isEmpty() ? "nothing found" : counts;
  }

  /** Sorts errors first; the sort is stable, so findings about a file stay in line order. */
  public static List<Finding> sorted(List<Finding> findings) {
    return findings.stream().distinct().sorted(Comparator.comparing(Finding::severity)).toList();
  }

  private static String count(List<Finding> findings, Severity severity) {
    long count = findings.stream().filter(finding -> finding.severity() == severity).count();
    return count == 0 ? "" : Plural.of(count, Json.word(severity));
  }

  private static List<String> lines(Finding finding, Screen screen) {
    List<String> lines = new ArrayList<>();
    String severity = screen.paint(ink(finding.severity()), Json.word(finding.severity()));
    lines.add(severity + " " + screen.paint(Color.STRONG, finding.code() + ": " + finding.title()));
    int available = screen.width() - INDENT.length();
    lines.addAll(paragraph("", placed(finding), available));
    lines.addAll(paragraph("Expected: ", finding.wanted(), available));
    lines.addAll(paragraph("", finding.why(), available));
    // not wrapped: it may be a command to paste
    lines.addAll(paragraph("Fix: ", finding.correction(), Integer.MAX_VALUE));
    return lines;
  }

  /** The location, and the value seen there. */
  public static String placed(Finding finding) {
    return Stream.of(finding.place(), finding.seen())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(": "));
  }

  private static List<String> paragraph(String label, String text, int available) {
    String body = text.stripTrailing();
    if (body.isEmpty()) {
      return List.of();
    }
    if (body.lines().count() == 1) {
      return Prose.wrap(label + body, available).stream().map(line -> INDENT + line).toList();
    }
    String[] parts = body.split("\n", 2);
    List<String> lines = new ArrayList<>();
    lines.add((INDENT + label + parts[0]).stripTrailing());
    lines.addAll(Prose.indent(parts[1], INDENT + INDENT));
    return lines;
  }

  private static Color ink(Severity severity) {
    return switch (severity) {
      case ERROR -> Color.BAD;
      case WARNING -> Color.CAREFUL;
      case NOTE -> Color.FAINT;
    };
  }
}

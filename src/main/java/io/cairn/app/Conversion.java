package io.cairn.app;

import io.cairn.app.file.ClusterSource;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.Problem;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.proposal.ProposedFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of {@code adopt} or {@code import}.
 *
 * @param findings those of the health check
 * @param file empty if none was written
 */
public record Conversion(List<Finding> findings, Optional<Written> file) {
  public Conversion {
    findings = List.copyOf(findings);
  }

  /**
   * A written cluster file.
   *
   * @param left the settings and resources that it does not express
   * @param decisions the number of its lines that are marked as errors
   */
  public record Written(List<String> left, int decisions) {
    public Written {
      left = List.copyOf(left);
    }

    /** Writes the file even if it has errors, each with a comment above its line. */
    static Written to(ClusterSource target, ProposedFile proposed) {
      Map<Integer, Map<ProblemCode, String>> marks = new HashMap<>();
      if (ClusterFile.parse(target.path().toString(), proposed.text())
          instanceof ParseResult.Rejected(var problems)) {
        problems.stream()
            .filter(problem -> problem.severity() == Finding.Severity.ERROR)
            .forEach(
                error ->
                    marks
                        .computeIfAbsent(error.position().line(), _ -> new TreeMap<>())
                        .putIfAbsent(error.code(), mark(error)));
      }
      List<String> lines = proposed.text().lines().toList();
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < lines.size(); i++) {
        marks.getOrDefault(i + 1, Map.of()).values().forEach(text::append);
        text.append(lines.get(i)).append('\n');
      }
      target.create(text.toString());
      return new Written(proposed.left(), marks.size());
    }

    private static String mark(Problem error) {
      String text = "%s: %s: %s".formatted(error.code().id(), error.code().title(), error.seen());
      return "  # TO DECIDE, " + text.replaceAll("\\R", " ") + "\n";
    }
  }

  public boolean needsDecisions() {
    return file.filter(written -> written.decisions() > 0).isPresent();
  }

  public boolean hasWarnings() {
    return findings.stream().anyMatch(finding -> finding.severity() != Finding.Severity.NOTE);
  }
}

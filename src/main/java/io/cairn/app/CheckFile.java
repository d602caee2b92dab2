package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.session.AllEngines;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.yaml.Problem;
import io.cairn.diagnostic.Finding;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code cairn check}: the findings that follow from a parsed cluster file alone. */
public record CheckFile(ClusterFile file, List<Finding> findings) {
  public CheckFile {
    findings = List.copyOf(findings);
  }

  public static CheckFile of(ClusterFile file) {
    return new CheckFile(
        file,
        AllEngines.build().all().stream()
            .flatMap(engine -> engine.check(file.cluster()).stream())
            .toList());
  }

  /** The warnings of the parser, followed by the findings of the engines. */
  public List<Finding> all() {
    return Stream.concat(file.warnings().stream().map(Problem::finding), findings.stream())
        .toList();
  }

  /** The result of the check; notes do not affect it. */
  public Result result() {
    Set<Finding.Severity> found = all().stream().map(Finding::severity).collect(Collectors.toSet());
    if (found.contains(Finding.Severity.ERROR)) {
      return Result.FAILED;
    }
    return found.contains(Finding.Severity.WARNING) ? Result.ATTENTION : Result.DONE;
  }
}

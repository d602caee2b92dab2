package io.cairn.contract.files;

import io.cairn.graph.ServiceFile;
import io.cairn.shell.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The changes to declared files, as a plan shows them. */
public record FileDiff(FileFacts seen) {
  /** For each file a heading, and the changed lines unless it is a secret. */
  public List<String> of(List<ServiceFile> files) {
    return files.stream().flatMap(file -> diff(file).stream()).map(Printable::line).toList();
  }

  private List<String> diff(ServiceFile file) {
    Optional<FileFacts.Found> found = seen.found(file);
    String permissions =
        found
                .map(FileFacts.Found::permissions)
                .filter(old -> !old.equals(file.permissions()))
                .map(old -> old + " -> ")
                .orElse("")
            + file.permissions();
    List<String> lines = new ArrayList<>(List.of(file.path() + " (" + permissions + ")"));
    if (seen.hasText(file)) {
      return lines;
    }
    if (file.isSecret()) {
      lines.add(" the secret from " + file.from().orElseThrow() + " is not shown");
      return lines;
    }
    List<String> changed =
        LineDiff.of(found.flatMap(FileFacts.Found::text).orElse(""), file.text().orElseThrow());
    if (found.filter(FileFacts.Found::isWithheld).isPresent()) {
      lines.add(" the previous text is not shown, because it may contain a secret");
    } else if (found.isPresent() && found.get().text().isEmpty()) {
      lines.add(" the previous text is too large to show");
    } else if (found.isPresent() && changed.isEmpty()) {
      lines.add(" only the line ends differ");
    }
    lines.addAll(changed);
    return lines;
  }
}

package io.cairn.engine.service;

import io.cairn.engine.fact.NodeFacts;
import io.cairn.graph.Layer;
import io.cairn.graph.ServiceFile;
import io.cairn.shell.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The differences between a service's declared files and those of one node. */
record FileChanges(List<ServiceFile> files, FileFacts seen) {
  static FileChanges of(Layer.Service layer, NodeFacts facts) {
    FileFacts seen = FileFacts.of(layer, facts);
    return new FileChanges(layer.files().stream().filter(seen::differs).toList(), seen);
  }

  boolean isNothing() {
    return files.isEmpty() && seen.owed().isEmpty();
  }

  boolean createsAll() {
    return !files.isEmpty() && files.stream().allMatch(file -> seen.found(file).isEmpty());
  }

  /** Whether systemd must read its unit files again. A unit's new settings need a restart. */
  boolean touchesUnits() {
    return files.stream().anyMatch(FileChanges::isUnitFile);
  }

  static boolean isUnitFile(ServiceFile file) {
    return file.path().contains("/systemd/system/");
  }

  boolean needsRestart() {
    return !seen.canReload()
        || touchesUnits()
        || seen.owed().equals(Optional.of(FileFacts.Activation.RESTART))
        || files.stream().anyMatch(ServiceFile::restarts);
  }

  /** For each file a heading, and the changed lines unless it is a secret. */
  List<String> diff() {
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

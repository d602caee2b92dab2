package io.cairn.engine.backup;

import io.cairn.contract.step.ManagedFile;
import io.cairn.shell.Shell;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script on the nodes that makes, lists and restores backups with restic(1). It runs without
 * Cairn.
 */
final class BackupScript {
  static final String PATH = "/usr/local/lib/cairn/backup.sh";

  static final String TEXT =
      Stream.of("repository.sh", "backup.sh", "shared.sh", "restore.sh", "volumes.sh", "main.sh")
          .map(BackupScript::part)
          .collect(Collectors.joining());

  private BackupScript() {}

  /** The script file, syntax-checked before it is installed. */
  static ManagedFile file() {
    return ManagedFile.whole(PATH, TEXT).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  /** The resource without its first three lines, which are only for ShellCheck. */
  static String part(String resource) {
    return Shell.resource(BackupScript.class, resource)
        .replaceFirst("#!/bin/sh\n# shellcheck .*\n## Inputs: .*\n", "");
  }
}

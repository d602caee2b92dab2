package io.cairn.contract.files;

import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.ServiceFile;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * The directory in which new files wait until they are validated, and the shell that works on it.
 *
 * @param name unique on the system that gets the files
 * @param declared all files of the layer, changed or not
 */
public record FileStage(String name, List<ServiceFile> declared) {
  /** In memory, so that no copy of a secret stays on a disk. */
  public String directory() {
    return "/run/cairn/files/" + name;
  }

  /** The path at which the file waits. */
  public String staged(ServiceFile file) {
    return directory() + "/" + declared.indexOf(file);
  }

  /** Shell that stages the output of the command as that file. */
  public String receive(ServiceFile file, String command) {
    return "mkdir -p %1$s\nchmod 700 %1$s\n%2$s > %3$s"
        .formatted(Shell.quote(directory()), command, Shell.quote(staged(file)));
  }

  /**
   * Shell that defines the functions of place-files.sh, and removes the stage when it exits.
   *
   * @param previous the directory for the versions that a rollback restores
   * @param where the system that gets the files, as in {@code on the node}
   * @param touchesUnits whether systemd must read its unit files again
   */
  public String functions(String previous, String where, boolean touchesUnits) {
    return Script.resource(FileStage.class, "place-files.sh")
        .withoutFinalNewline()
        .with("stage", directory())
        .with("previous", previous)
        .with("record", SecretRecord.PATH)
        .with("replaced", ManagedFile.BACKUPS)
        .withShell("explain", SecretRecord.explain(directory() + ".log", where))
        .withShell("touchesUnits", touchesUnits)
        .withShell("resolve", FileFacts.RESOLVE)
        .text();
  }

  /** The call that adds a staged file to those that are put in place. */
  public String add(ServiceFile file) {
    ServiceFile.Permissions wanted = file.permissions();
    return Shell.join(
        List.of(
            "add",
            staged(file),
            wanted.owner() + ":" + wanted.group(),
            wanted.mode(),
            file.path(),
            file.isSecret() ? "secret" : "text"));
  }

  /** The calls of all validators, also those of unchanged files: one file may include another. */
  public List<String> validations() {
    return declared.stream()
        .flatMap(file -> file.validate().stream())
        .distinct()
        .map(command -> Shell.join(List.of("validate", command)))
        .toList();
  }
}

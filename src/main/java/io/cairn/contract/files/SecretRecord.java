package io.cairn.contract.files;

import io.cairn.contract.step.Command;
import io.cairn.graph.ServiceFile;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * A node's record of which service files are secrets. It is on the node, because a file stays there
 * when the cluster file no longer declares it, or no longer as a secret.
 *
 * <p>Lines are only appended: {@code secret PATH}, or {@code SHA256 PATH} for a text that was
 * declared without {@code secret}. backup.sh and service-trial.sh read the record too.
 */
public final class SecretRecord {
  public static final String PATH = "/var/lib/cairn/service-files";

  /** Shell that succeeds if the node has ever had a secret: one service may read another's file. */
  private static final String HAS_ANY = "grep -q -s '^secret ' " + PATH;

  private SecretRecord() {}

  /** The command that records these files as secrets. */
  public static Command add(List<ServiceFile> secrets) {
    return Command.script(
        Script.resource(SecretRecord.class, "record-secrets.sh")
            .withoutFinalNewline()
            .withShell("resolve", FileFacts.RESOLVE)
            .with("record", PATH)
            .withShell("paths", Shell.join(secrets.stream().map(ServiceFile::path).toList()))
            .text());
  }

  /**
   * Shell that defines {@code explain}. It prints its input, unless that may quote a secret.
   *
   * @param log the file that gets the input instead; its directory must exist
   * @param where the system that has this file, as in {@code on the node}
   */
  public static String explain(String log, String where) {
    return Script.resource(SecretRecord.class, "explain.sh")
        .withoutFinalNewline()
        .withShell("hasSecret", HAS_ANY)
        .with("log", log)
        .with("notice", "The output may contain a secret, so it stays " + where + ": " + log)
        .text();
  }

  /**
   * Shell that prints the end of a unit's journal, unless it may quote a secret: daemons log the
   * lines that they reject.
   *
   * @param unit a shell word
   */
  public static String journal(String unit) {
    return """
        if %1$s; then
          echo 'The journal may quote a secret file. Read it on the node: journalctl --unit='%2$s
        else
          journalctl --unit=%2$s --no-pager --lines=15 --output=cat
        fi >&2"""
        .formatted(HAS_ANY, unit);
  }
}

package io.cairn.cli.command;

import io.cairn.app.RestoreBackup;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "restore",
    description = {
      "Restores a backup, into a new directory or in place.",
      "--to touches no existing data. With --in-place the restored files replace the present ones, which are kept in"
          + " the directory .cairn of the file system; a VM's disk or a volume is overwritten, and must be named with --destroy."
    },
    footer = {
      "  cairn backup restore data --to /srv/back",
      "  cairn backup restore data /var/lib/postgresql/17 --id 4bba301e --to /srv/back",
      "  cairn backup restore data --in-place",
      "  cairn backup restore web2 --in-place --from web",
      "  cairn backup restore --all                  all layers, as on new servers"
    })
final class BackupRestoreCommand implements Callable<Integer> {
  @Mixin private ChangeOptions options = new ChangeOptions();

  @Parameters(
      index = "0",
      paramLabel = "LAYER",
      arity = "0..1",
      description = "a layer that is backed up; with --in-place also a container")
  private @Nullable String layer;

  @Parameters(
      index = "1",
      paramLabel = "PATH",
      arity = "0..1",
      description = "a file or directory, by its absolute path (default: everything)")
  private @Nullable String path;

  @Option(
      names = "--id",
      paramLabel = "ID",
      defaultValue = "latest",
      description = "the backup's ID, from 'cairn backup list' (default: the latest)")
  private String id = "latest";

  @Option(
      names = "--to",
      paramLabel = "DIRECTORY",
      description = "a new directory on the layer's active node")
  private @Nullable String directory;

  @Option(names = "--in-place", description = "replace the layer's data with the backup")
  private boolean inPlace;

  @Option(
      names = "--from",
      paramLabel = "VM",
      description = "with --in-place: overwrite the VM with the backup of this other VM")
  private @Nullable String origin;

  @Option(names = "--all", description = "restore every layer in place")
  private boolean all;

  @Option(
      names = "--destroy",
      paramLabel = "LAYER",
      description = "the layer's name, with --all the cluster's: its disk may be overwritten")
  private @Nullable List<String> destroy;

  @Override
  public Integer call() {
    RestoreBackup restore = new RestoreBackup(options.invocation(), id);
    List<String> consent = destroy == null ? List.of() : destroy;
    if (origin != null) {
      if (layer == null || !inPlace || all || directory != null || path != null) {
        throw new UserException(
            "--from is used as in: cairn backup restore NEW --in-place --from OLD");
      }
      return ExitCode.of(restore.asCopy(layer, origin, consent));
    }
    if (all && layer == null && directory == null) {
      return ExitCode.of(restore.all(consent));
    }
    if (layer == null || all || inPlace == (directory != null) || (inPlace && path != null)) {
      throw new UserException(
          """
          say which layer to restore, and where:
            cairn backup restore LAYER --to DIRECTORY
            cairn backup restore LAYER --in-place
            cairn backup restore --all""");
    }
    return ExitCode.of(
        directory == null
            ? restore.inPlace(layer, consent)
            : restore.toDirectory(layer, Optional.ofNullable(path), directory));
  }
}

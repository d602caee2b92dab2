package io.cairn.cli.command;

import io.cairn.app.BackupCredentials;
import io.cairn.app.BackupRepository;
import io.cairn.app.ManageBackups;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.contract.StoredBackup;
import io.cairn.view.BackupJson;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "backup",
    description = {
      "Runs, lists, tests and restores backups.",
      "The file names the restic repository: backup: { to: ... }. The nodes back up on its schedule, by default daily."
    },
    footer = {
      "  cairn backup key",
      "  cairn backup run",
      "  cairn backup list",
      "  cairn backup restore data --to /srv/back"
    },
    subcommands = BackupRestoreCommand.class,
    synopsisSubcommandLabel = "COMMAND")
public final class BackupCommand {
  private static final String LAYER = BackupRepository.LAYER;

  @Command(
      name = "run",
      description = "Backs up one layer, or all, now.",
      footer = {"  cairn backup run", "  cairn backup run data"})
  int run(
      @Mixin ChangeOptions options,
      @Parameters(index = "0", paramLabel = "LAYER", arity = "0..1", description = LAYER)
          @Nullable String layer) {
    return ExitCode.of(new ManageBackups(options.invocation(), Optional.ofNullable(layer)).run());
  }

  @Command(
      name = "list",
      description = "Lists the backups, oldest first.",
      footer = {"  cairn backup list", "  cairn backup list data --json"})
  int list(
      @Mixin ClusterOptions options,
      @Parameters(index = "0", paramLabel = "LAYER", arity = "0..1", description = LAYER)
          @Nullable String layer,
      @Option(names = "--json", description = "the backups, as JSON") boolean json) {
    List<StoredBackup> backups =
        new ManageBackups(options.invocation(), Optional.ofNullable(layer)).list();
    if (json) {
      System.out.print(BackupJson.of(backups));
    } else {
      backups.forEach(backup -> System.out.println(line(backup)));
    }
    return ExitCode.OK;
  }

  @Command(
      name = "verify",
      description = {
        "Runs a restore test: restores the latest backup to a temporary copy, starts its services without a network, and removes the copy.",
        "The nodes run this test weekly; 'cairn status' shows the last result."
      },
      footer = {"  cairn backup verify", "  cairn backup verify data"})
  int verify(
      @Mixin ChangeOptions options,
      @Parameters(index = "0", paramLabel = "LAYER", arity = "0..1", description = LAYER)
          @Nullable String layer) {
    return ExitCode.of(
        new ManageBackups(options.invocation(), Optional.ofNullable(layer)).verify());
  }

  @Command(
      name = "key",
      description = {
        "Shows the repository password, and the nodes' public SSH keys for the backup server.",
        "Write the password down: if all nodes are lost, no backup can be read without it.",
        "New nodes generate a new password: give them the old one with --set, at the terminal or on standard input."
      },
      footer = {"  cairn backup key", "  cairn backup key --set"})
  int key(
      @Mixin ChangeOptions options,
      @Option(names = "--set", description = "take over an existing repository, by its password")
          boolean set) {
    BackupCredentials credentials = new BackupCredentials(options.invocation());
    if (set) {
      credentials.adoptPassword();
    } else {
      credentials.show();
    }
    return ExitCode.OK;
  }

  @Command(
      name = "bucket",
      description = {
        "Gives the nodes the access key of an S3 bucket.",
        "Asks for ID:SECRET, at the terminal or on standard input, and creates the repository."
      },
      footer = {"  cairn backup bucket"})
  int bucket(@Mixin ChangeOptions options) {
    new BackupCredentials(options.invocation()).setAccessKey();
    return ExitCode.OK;
  }

  @Command(
      name = "login",
      description = {
        "Gives the nodes the user and password of the REST server, and creates the repository if there is none.",
        "Asks for USER:PASSWORD, or for the password alone if the URL names the user, at the terminal or on standard input."
      },
      footer = {"  cairn backup login", "  cairn backup login --anonymous"})
  int login(
      @Mixin ChangeOptions options,
      @Option(names = "--anonymous", description = "the server has no authentication")
          boolean anonymous) {
    new BackupCredentials(options.invocation()).setLogin(anonymous);
    return ExitCode.OK;
  }

  private static String line(StoredBackup backup) {
    return "%-16s %s  %s%s%s"
        .formatted(
            backup.layer(),
            backup.id(),
            backup.begun(),
            backup.node().map(node -> "  of " + node).orElse(""),
            backup.isComplete() ? "" : "  incomplete");
  }
}

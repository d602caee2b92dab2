package io.cairn.cli.command;

import io.cairn.app.ProtectServer;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "protect",
    description = {
      "Turns a running server into a pair.",
      "Surveys the data, the services that use it, and a second server, and writes a cluster file."
          + " 'cairn apply' then puts a file system under DRBD in place, or copies directories to new"
          + " replicated storage, with one stop of the services."
    },
    footer = {
      "  cairn protect root@db1:/srv root@db2     write cluster.yaml",
      "  cairn protect root@db1:/var/lib/mysql root@db2 --directory /var/www",
      "  cairn protect --undo                     back to the single server"
    })
public final class ProtectCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();

  @Parameters(
      paramLabel = "HOST",
      arity = "0..2",
      description =
          "the server with the data, as HOST:/PATH, with a mount point or a directory; then the second server")
  private List<String> hosts = List.of();

  @Option(
      names = "--name",
      paramLabel = "CLUSTER",
      description = "the name of the cluster; with --lab, that of the lab")
  private @Nullable String name;

  @Option(
      names = "--directory",
      paramLabel = "PATH",
      description = "a further directory of the first server to copy; repeatable")
  private List<String> directories = new ArrayList<>();

  @Option(
      names = "--metadata",
      paramLabel = "DEVICE",
      description =
          "a blank device of the first server for DRBD's metadata, if the data's cannot grow")
  private @Nullable String metadata;

  @Option(
      names = "--service",
      paramLabel = "UNIT",
      description = "a service that uses the data, if Cairn does not find it; repeatable")
  private List<String> services = new ArrayList<>();

  @Option(names = "--undo", description = "use the data without DRBD again, with one stop")
  private boolean undo;

  @Option(names = "--dry-run", description = "with --undo: only show the plan")
  private boolean dryRun;

  @Override
  public Integer call() {
    if (undo
        ? !hosts.isEmpty()
            || name != null
            || metadata != null
            || !services.isEmpty()
            || !directories.isEmpty()
        : hosts.size() != 2 || dryRun) {
      throw new UserException(
          "expected 'cairn protect HOST:/PATH HOST', or 'cairn protect --undo [--dry-run]'.");
    }
    ProtectServer protection = new ProtectServer(cluster.invocation());
    if (undo) {
      return ExitCode.of(protection.undo(dryRun));
    }
    protection.describe(
        hosts.getFirst(),
        hosts.getLast(),
        Optional.ofNullable(name),
        new ProtectServer.Choices(directories, Optional.ofNullable(metadata), services));
    System.out.println(
        "Wrote "
            + cluster.file
            + "; the servers are unchanged. Read it, make a backup, then: cairn plan"
            + cluster.again());
    return ExitCode.OK;
  }
}

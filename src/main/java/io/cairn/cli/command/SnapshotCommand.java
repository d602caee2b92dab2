package io.cairn.cli.command;

import io.cairn.app.ManageSnapshots;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.option.DryRunOption;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.view.SnapshotJson;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "snapshot",
    description = {
      "Takes, lists, restores and deletes snapshots.",
      "Snapshots can be taken of containers, Btrfs file systems, volumes with the layers over them, and all replicas"
          + " of a DRBD resource at once. A snapshot is on the same disk: it is no backup."
    },
    footer = {
      "  cairn snapshot create mysql before-upgrade",
      "  cairn snapshot list",
      "  cairn snapshot restore mysql before-upgrade",
      "  cairn snapshot delete mysql before-upgrade"
    },
    synopsisSubcommandLabel = "COMMAND")
public final class SnapshotCommand {
  private static final String LAYER = "a container, a file system, a volume or a resource";

  @Command(
      name = "create",
      description = "Takes a snapshot, while the layer is online.",
      footer = {
        "  cairn snapshot create mysql before-upgrade",
        "  cairn snapshot create archive before-upgrade --size 20G"
      })
  int create(
      @Mixin ChangeOptions options,
      @Parameters(index = "0", paramLabel = "LAYER", description = LAYER) String layer,
      @Parameters(index = "1", paramLabel = "NAME", description = "the snapshot's name")
          String name,
      @Option(
              names = {"--size", "--room"},
              paramLabel = "SIZE",
              description = {
                "for a thick volume: the snapshot's initial space for changes, as in 20G. LVM checks every 10 s, and extends"
                    + " it by half when half is used.",
                "Without it the snapshot is as large as the volume, and cannot overflow."
              })
          @Nullable String room) {
    return ExitCode.of(
        new ManageSnapshots(options.invocation(), false)
            .create(layer, name, Optional.ofNullable(room)));
  }

  @Command(
      name = "list",
      description = "Lists a layer's snapshots, or those of all layers.",
      footer = {"  cairn snapshot list", "  cairn snapshot list mysql --json"})
  int list(
      @Mixin ClusterOptions options,
      @Parameters(index = "0", paramLabel = "LAYER", arity = "0..1", description = LAYER)
          @Nullable String layer,
      @Option(names = "--json", description = "the snapshots, as JSON") boolean json) {
    List<Snapshot> found =
        new ManageSnapshots(options.invocation(), false).list(Optional.ofNullable(layer));
    System.out.print(json ? SnapshotJson.of(found) : lines(found));
    return ExitCode.OK;
  }

  @Command(
      name = "restore",
      description = {
        "Rolls a layer back to a snapshot.",
        "The present state is kept as another snapshot.",
        "That is not possible for a thick volume: its present data is lost."
      },
      footer = {
        "  cairn snapshot restore mysql before-upgrade",
        "  cairn snapshot restore mysql before-upgrade --dry-run",
        "  cairn snapshot restore data good --destroy data"
      },
      exitCodeList = {
        "0:done",
        "1:an error; the cause is on standard error",
        "2:with --dry-run: there are steps to run"
      })
  int restore(
      @Mixin ChangeOptions options,
      @Mixin DryRunOption dryRun,
      @Parameters(index = "0", paramLabel = "LAYER", description = LAYER) String layer,
      @Parameters(index = "1", paramLabel = "NAME", description = "the snapshot's name")
          String name,
      @Option(
              names = "--destroy",
              paramLabel = "LAYER",
              description = "the layer's name: consent to lose its present data")
          @Nullable List<String> destroy) {
    return ExitCode.of(
        new ManageSnapshots(options.invocation(), dryRun.dry)
            .restore(layer, name, destroy == null ? List.of() : destroy));
  }

  @Command(
      name = "delete",
      description = "Deletes a snapshot, and never its origin.",
      footer = "  cairn snapshot delete mysql before-upgrade",
      exitCodeList = {
        "0:done",
        "1:an error; the cause is on standard error",
        "2:with --dry-run: there are steps to run"
      })
  int delete(
      @Mixin ChangeOptions options,
      @Mixin DryRunOption dryRun,
      @Parameters(index = "0", paramLabel = "LAYER", description = LAYER) String layer,
      @Parameters(index = "1", paramLabel = "NAME", description = "the snapshot's name")
          String name) {
    return ExitCode.of(new ManageSnapshots(options.invocation(), dryRun.dry).delete(layer, name));
  }

  private static String lines(List<Snapshot> snapshots) {
    return snapshots.stream()
        .map(
            snapshot ->
                "%-16s %-32s %-12s %s%s%n"
                    .formatted(
                        snapshot.layer(),
                        snapshot.name(),
                        snapshot.node(),
                        snapshot.created(),
                        snapshot.schedule().map(period -> "  every " + period).orElse("")
                            + snapshot.room().map(SnapshotCommand::inWords).orElse("")))
        .collect(Collectors.joining());
  }

  private static String inWords(Snapshot.Space room) {
    return switch (room.validity()) {
      case GOOD ->
          "  space for %s%s"
              .formatted(
                  room.size(), room.used().map(" of changes, %.0f %% used"::formatted).orElse(""));
      case LOST -> "  lost: more than " + room.size() + " were changed";
    };
  }
}

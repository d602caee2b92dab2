package io.cairn.cli.command;

import io.cairn.app.PullFile;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "pull",
    description = {
      "Fetches the cluster file from a node.",
      "Writes the revision that was last applied, and the files that it names with 'from'. Secrets and Compose"
          + " projects are not fetched; 'status', 'failover' and 'resolve' work without them.",
      "If a file exists and differs, nothing is written."
    },
    footer = {
      "  cairn pull root@10.1.0.6                       cluster.yaml in this directory",
      "  cairn pull root@10.1.0.6 -f last/cluster.yaml  in a new directory, to compare"
    })
public final class PullCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(paramLabel = "[USER@]NODE", description = "any node of the cluster, as for ssh")
  private String host = "";

  @Option(
      names = "--name",
      paramLabel = "CLUSTER",
      description = "the cluster, if the node belongs to several; with --lab, the lab")
  private @Nullable String name;

  @Override
  public Integer call() {
    new PullFile(cluster.invocation(), host, Optional.ofNullable(name)).run();
    return ExitCode.OK;
  }
}

package io.cairn.cli.command;

import io.cairn.app.ReleaseCluster;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "release",
    description = {
      "Gives an adopted cluster back.",
      "Restores the DRBD files, fstab lines and Pacemaker configuration from before the hand-over, and removes Cairn's units."
          + " Storage, floating IPs and services keep running."
    },
    footer = {
      "  cairn release --dry-run     show the steps",
      "  cairn release               run them"
    })
public final class ReleaseCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();

  @Option(names = "--dry-run", description = "only show the plan")
  private boolean dryRun;

  @Override
  public Integer call() {
    return ExitCode.of(new ReleaseCluster(cluster.invocation()).run(dryRun));
  }
}

package io.cairn.cli.command;

import io.cairn.app.UpgradeNodes;
import io.cairn.app.UpgradeRelease;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.MoveOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "upgrade",
    description = {
      "Upgrades the nodes' packages, one node after the other.",
      "Each node is evacuated as by 'maintain', upgraded, rebooted if it has a newer kernel, and returned to"
          + " service. The next node follows once the cluster is healthy.",
      "Layers that exist on one node only stop while it reboots."
    },
    footer = {
      "  cairn upgrade             all nodes",
      "  cairn upgrade node2       this one",
      "  cairn upgrade --release 13"
    })
public final class UpgradeCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();
  @Mixin private MoveOptions moving = new MoveOptions();

  @Parameters(
      paramLabel = "NODE",
      arity = "0..*",
      description = "which nodes, in this order (default: all)")
  private List<String> nodes = List.of();

  @Option(names = "--reboot", description = "reboot each node, whether it needs it or not")
  private boolean reboot;

  @Option(
      names = "--release",
      paramLabel = "13",
      description =
          "upgrade from Debian 12 to 13, the standbys first; also continues an interrupted upgrade")
  private @Nullable String release;

  @Override
  public Integer call() {
    if (release != null) {
      return ExitCode.of(
          new UpgradeRelease(cluster.invocation(), release, moving.choices()).run(nodes));
    }
    return ExitCode.of(new UpgradeNodes(cluster.invocation(), reboot, moving.choices()).run(nodes));
  }
}

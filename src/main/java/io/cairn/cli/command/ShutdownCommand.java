package io.cairn.cli.command;

import io.cairn.app.ShutDownCluster;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.DryRunOption;
import io.cairn.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "shutdown",
    description = {
      "Stops the whole cluster in order, and powers off its nodes.",
      "No node is fenced, and no replica becomes outdated. When the nodes are powered on again, the layers start automatically.",
      "A node without layers, such as a witness, stays on."
    },
    footer = {"  cairn shutdown", "  cairn shutdown --yes     in a script"},
    exitCodeList = {
      "0:done",
      "1:an error; the cause is on standard error",
      "2:a node did not answer; with --dry-run: there are steps to run"
    })
public final class ShutdownCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();
  @Mixin private DryRunOption dryRun = new DryRunOption();

  @Override
  public Integer call() {
    return ExitCode.of(new ShutDownCluster(cluster.invocation(), dryRun.dry).run());
  }
}

package io.cairn.cli.command;

import io.cairn.app.ControlLayer;
import io.cairn.app.port.Result;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.DryRunOption;
import io.cairn.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments and exit codes of the commands that stop, start and pause a layer. */
@Command(
    exitCodeList = {
      "0:done, or nothing to do",
      "1:an error; the cause is on standard error",
      "2:a node did not answer; with --dry-run: there are steps to run"
    })
abstract class LayerControlCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();
  @Mixin private DryRunOption dryRun = new DryRunOption();

  @Parameters(index = "0", paramLabel = "LAYER", description = "a service, container or VM")
  private String layer = "";

  abstract Result run(ControlLayer control);

  @Override
  public final Integer call() {
    return ExitCode.of(run(new ControlLayer(cluster.invocation(), layer, dryRun.dry)));
  }
}

package io.cairn.cli.command;

import io.cairn.app.Rehearse;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "rehearse",
    description = {
      "Lets the standby start a copy of a workload, as a test.",
      "The copy runs on a snapshot of the standby's replica, without a network. The workload keeps running on the active node.",
      "Exits with 1 if the copy fails, and with 2 if the rehearsal is inconclusive."
    },
    footer = {"  cairn rehearse db"})
public final class RehearseCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "LAYER",
      description =
          "a service, container, Compose application or VM; by default all that have 'rehearse'")
  private Optional<String> layer = Optional.empty();

  @Override
  public Integer call() {
    return ExitCode.of(new Rehearse(cluster.invocation(), layer).run());
  }
}

package io.cairn.cli.command;

import io.cairn.app.RejoinNode;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.MoveOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "rejoin",
    description = {
      "Returns a repaired node to the cluster.",
      "Connects its DRBD resources, and waits for the resync."
    },
    footer = {
      "  cairn rejoin node2             everything stays where it runs",
      "  cairn rejoin node2 --roles     the resources that prefer node2 move back"
    })
public final class RejoinCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();
  @Mixin private MoveOptions moving = new MoveOptions();

  @Parameters(index = "0", paramLabel = "NODE", description = "the node that is back")
  private String node = "";

  @Option(
      names = "--roles",
      description = "afterwards, move back the resources that prefer this node")
  private boolean roles;

  @Override
  public Integer call() {
    return ExitCode.of(new RejoinNode(cluster.invocation(), node, moving.choices()).run(roles));
  }
}

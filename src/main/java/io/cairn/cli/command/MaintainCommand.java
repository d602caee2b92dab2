package io.cairn.cli.command;

import io.cairn.app.MaintainNode;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.MoveOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "maintain",
    description = {
      "Evacuates a node for a reboot or a repair.",
      "Its active layers move to the other nodes.",
      "With --done the layers that prefer the node move back. Layers that exist only on this node stay there, and stop with it."
    },
    footer = {
      "  cairn maintain node1             then reboot or repair it",
      "  cairn maintain node1 --done      return it to service"
    })
public final class MaintainCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();
  @Mixin private MoveOptions moving = new MoveOptions();

  @Parameters(index = "0", paramLabel = "NODE", description = "the node")
  private String node = "";

  @Option(names = "--done", description = "return the node to service")
  private boolean done;

  @Override
  public Integer call() {
    MaintainNode maintain = new MaintainNode(cluster.invocation(), node, moving.choices());
    return ExitCode.of(done ? maintain.end() : maintain.begin());
  }
}

package io.cairn.cli.command;

import io.cairn.app.MoveLayer;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.FeasibilityOptions;
import io.cairn.cli.option.MoveOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "move",
    description = {
      "Moves a layer to another node.",
      "All layers over the same DRBD resource move with it: they stop from the top down, and start on the target"
          + " from the bottom up. Prints the downtime.",
      "A KVM guest that is alone on its DRBD resource is migrated live; Ctrl-C lets a running migration finish.",
      "A floating IP without storage moves alone, and its service keeps running on all nodes.",
      "On a terminal it asks before it interrupts a service. Without one it continues, as with --yes.",
      "After a failed step, or at Ctrl-C, the move is rolled back."
    },
    footer = {
      "  cairn move mysql node2             mysql's whole stack to node2",
      "  cairn move mysql node2 --dry-run   whether it is possible, and the steps"
    },
    exitCodeList = {
      "0:done, or the layer is active there already",
      "1:an error; the cause is on standard error",
      "2:with --dry-run: there are steps to run"
    })
public final class MoveCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();
  @Mixin private MoveOptions moving = new MoveOptions();
  @Mixin private FeasibilityOptions feasibility = new FeasibilityOptions();

  @Parameters(index = "0", paramLabel = "LAYER", description = "any layer of the stack that moves")
  private String layer = "";

  @Parameters(index = "1", paramLabel = "NODE", description = "the target node")
  private String node = "";

  @Override
  public Integer call() {
    MoveLayer move = new MoveLayer(cluster.invocation(), layer, node, moving.choices());
    return feasibility.run(move::dryRun, move::run);
  }
}

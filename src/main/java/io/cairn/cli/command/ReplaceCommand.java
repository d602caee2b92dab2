package io.cairn.cli.command;

import io.cairn.app.AcceptedLoss;
import io.cairn.app.ReplaceNode;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replace",
    description = {
      "Rebuilds a lost node on a new server.",
      "The new server has the node's name and addresses. It gets all layers that the file declares for it, and its"
          + " replicas are resynced from the surviving nodes, whose services keep running.",
      "Refused if no up-to-date replica is left, if a disk of the new server is not blank, or if the node is not"
          + " new. Unreplicated layers of the old server are listed, and are recreated empty only with your consent.",
      "With GROUP, for a volume group that has lost its cache SSD: the caches are detached, which loses nothing in"
          + " writethrough mode, and the device is removed from the group. Once a blank device is in its place, 'cairn"
          + " apply' adds it and recreates the caches."
    },
    footer = {
      "  cairn replace node2                  the plan, a question, progress, and the status at the end",
      "  cairn replace node2 --dry-run        the source of each replica, and the steps",
      "  cairn replace node2 --recreate node2   unattended: recreate its unreplicated layers, empty",
      "  cairn replace node1 VG1              an SSD of VG1 is lost on node1"
    },
    exitCodeList = {
      "0:done",
      "1:an error; the cause is on standard error",
      "2:with --dry-run: there are steps to run"
    })
public final class ReplaceCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();

  @Parameters(
      index = "0",
      paramLabel = "NODE",
      description = "the node whose server is new, or that has lost a device")
  private String node = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "GROUP",
      description = "the volume group that has lost a device there")
  private @Nullable String group;

  @Option(
      names = {"--recreate", "--anew"},
      paramLabel = "NODE",
      description = "consent to recreate this node's unreplicated layers, empty")
  private String recreate = "";

  @Option(
      names = "--accept-data-loss",
      paramLabel = "LAYER",
      description =
          "rebuild this DRBD resource from a replica that is not known to be current: the writes that only the old server had are lost")
  private List<String> lossy = new ArrayList<>();

  @Option(names = "--dry-run", description = "change nothing; show the steps")
  private boolean dry;

  @Override
  public Integer call() {
    ReplaceNode replace = new ReplaceNode(cluster.invocation(), node, dry);
    return ExitCode.of(
        group == null
            ? replace.server(recreate, new AcceptedLoss(lossy))
            : replace.cacheDevice(group));
  }
}

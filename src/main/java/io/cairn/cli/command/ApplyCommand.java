package io.cairn.cli.command;

import io.cairn.app.AcceptedLoss;
import io.cairn.app.ApplyCluster;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.SelectionOptions;
import io.cairn.cli.terminal.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "apply",
    description = {
      "Brings the nodes to the state that the file declares.",
      "Shows the plan, asks, runs exactly that plan, and verifies that nothing is left to do.",
      "The layers over a DRBD resource can be surveyed only once it is up. Steps that appear then are shown and"
          + " confirmed in the same way; a saved plan skips them.",
      "--node and --target select a part. Each step brings its dependencies, on any node and layer; the skipped"
          + " steps are listed. An error anywhere in the cluster still stops the apply.",
      "Ctrl-C finishes the running steps and stops; run it again to continue. Every command is recorded beside the"
          + " cluster file, in FILE.journal."
    },
    footer = {
      "  cairn apply                     show the plan, ask, run it",
      "  cairn apply --yes               without asking, as for a script",
      "  cairn apply --target mysql      only mysql, with its dependencies",
      "  cairn apply monday.plan         exactly the plan of 'cairn plan -o monday.plan', or nothing"
    })
public final class ApplyCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();
  @Mixin private SelectionOptions part = new SelectionOptions();

  @Parameters(
      paramLabel = "SAVED",
      arity = "0..1",
      description = "a plan saved with 'plan -o': exactly that plan runs, or nothing")
  private @Nullable Path saved;

  @Option(
      names = "--accept-data-loss",
      paramLabel = "LAYER",
      description =
          "rebuild a lost replica of this DRBD resource, or an unreachable brick of this GlusterFS volume: the writes that only it had are lost")
  private List<String> lossy = new ArrayList<>();

  @Option(
      names = "--downgrade",
      description = "replace node scripts that a later version of Cairn has installed")
  private boolean mayDowngrade;

  @Option(
      names = "--over",
      paramLabel = "REVISION",
      description =
          "replace this revision, which is the nodes' last, although this checkout has not seen it")
  private int over;

  @Override
  public Integer call() {
    ApplyCluster apply =
        new ApplyCluster(cluster.invocation(), new AcceptedLoss(lossy), mayDowngrade, over);
    if (saved == null) {
      return ExitCode.of(apply.run(part.names()));
    }
    if (!part.names().isAll()) {
      throw new UserException(
          "a saved plan runs as it is: --node and --target belong to 'cairn plan'.");
    }
    return ExitCode.of(apply.saved(saved));
  }
}

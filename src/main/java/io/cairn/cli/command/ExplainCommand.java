package io.cairn.cli.command;

import io.cairn.app.InspectCluster;
import io.cairn.app.file.SelectedNames;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.view.explain.Explanation;
import io.cairn.view.explain.ExplanationJson;
import io.cairn.view.explain.ExplanationText;
import io.cairn.view.explain.Risks;
import io.cairn.view.explain.RisksJson;
import io.cairn.view.explain.RisksText;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "explain",
    description = {
      "Explains a layer's purpose, and what happens when it fails.",
      "Also shows the layers below and above, the layer's size and its reason, and useful commands.",
      "With --risks, lists the disks, links and nodes that are single points of failure.",
      "Without --live no node is contacted, and sizes are shown as far as they follow from the file."
    },
    footer = {
      "  cairn explain mysql             as declared",
      "  cairn explain mysql --live      with its present state, and the differences from the file",
      "  cairn explain mysql --json      for programs",
      "  cairn explain --risks --live    the single points of failure, in the present state"
    })
public final class ExplainCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(index = "0", arity = "0..1", paramLabel = "LAYER", description = "the layer")
  private @Nullable String name;

  @Option(names = "--risks", description = "instead of a layer: the effect of each single failure")
  private boolean risks;

  @Option(names = "--live", description = "include the present state of the nodes")
  private boolean live;

  @Option(names = "--json", description = "everything, as JSON")
  private boolean json;

  @Override
  public Integer call() {
    InspectCluster inspect = new InspectCluster(cluster.invocation(), SelectedNames.ALL);
    if (risks == (name != null)) {
      throw new UserException("name either a LAYER or --risks.");
    }
    if (name == null) {
      Risks found = live ? inspect.risksLive() : inspect.risksDeclared();
      System.out.print(json ? RisksJson.of(found) : RisksText.of(found, Terminal.screen()));
      return ExitCode.OK;
    }
    Explanation explanation = live ? inspect.explainLive(name) : inspect.explainDeclared(name);
    System.out.print(
        json
            ? ExplanationJson.of(explanation)
            : ExplanationText.of(explanation, Terminal.screen()));
    return ExitCode.OK;
  }
}

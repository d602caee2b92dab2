package io.cairn.cli.command;

import io.cairn.app.ExplainMessage;
import io.cairn.app.InspectCluster;
import io.cairn.app.file.SelectedNames;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.view.explain.Explanation;
import io.cairn.view.explain.ExplanationJson;
import io.cairn.view.explain.ExplanationText;
import io.cairn.view.explain.MessageHelp;
import io.cairn.view.explain.Risks;
import io.cairn.view.explain.RisksJson;
import io.cairn.view.explain.RisksText;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "explain",
    description = {
      "Explains a layer, or a message such as DRBD-25.",
      "For a layer, shows its purpose, what happens when it fails, the layers below and above, its size and the reason for it, and useful commands.",
      "For the code of a message, shows the reason and the fix. This needs no cluster file.",
      "With --risks, lists the disks, links and nodes that are single points of failure.",
      "Without --live no node is contacted, and sizes are shown as far as they follow from the file."
    },
    footer = {
      "  cairn explain mysql             as declared",
      "  cairn explain mysql --live      with its present state, and the differences from the file",
      "  cairn explain mysql --json      for programs",
      "  cairn explain DRBD-25           the reason for a message, and its fix",
      "  cairn explain --risks --live    the single points of failure, in the present state"
    })
public final class ExplainCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "LAYER|CODE",
      description = "a layer, or the code of a message")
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
      throw new UserException("name either a LAYER or --risks, or the CODE of a message.");
    }
    if (name == null) {
      Risks found = live ? inspect.risksLive() : inspect.risksDeclared();
      System.out.print(json ? RisksJson.of(found) : RisksText.of(found, Terminal.screen()));
      return ExitCode.OK;
    }
    Optional<MessageHelp> message = ExplainMessage.find(name, cluster.source());
    if (message.isPresent()) {
      if (live) {
        throw new UserException(
            "--live needs a layer of a valid cluster file; " + name + " is the code of a message.");
      }
      System.out.print(json ? message.get().json() : message.get().text(Terminal.screen()));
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

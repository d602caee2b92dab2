package io.cairn.cli.command;

import io.cairn.app.ClusterHistory;
import io.cairn.app.port.Result;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.view.HistoryView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "history",
    description = {
      "Shows who changed the cluster, and when.",
      "Lists each apply, move, stop, failover and other command that ran steps, oldest first, from all nodes that"
          + " answer. For what the cluster did automatically, see 'cairn events'."
    },
    footer = {"  cairn history", "  cairn history --json"},
    exitCodeList = {
      "0:done",
      "1:an error; the cause is on standard error",
      "2:the history of some nodes could not be read"
    })
public final class HistoryCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(names = "--json", description = "the commands, as JSON")
  private boolean json;

  @Override
  public Integer call() {
    ClusterHistory history = ClusterHistory.read(cluster.invocation());
    System.out.print(
        json
            ? HistoryView.json(history.entries(), history.unread())
            : HistoryView.text(history.entries(), Terminal.screen()));
    return ExitCode.of(history.unread().isEmpty() ? Result.DONE : Result.ATTENTION);
  }
}

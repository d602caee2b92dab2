package io.cairn.cli.command;

import io.cairn.app.ManageAlerts;
import io.cairn.app.port.Result;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.view.EventsView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "events",
    description = {
      "Shows past failovers, failures and recoveries.",
      "Merges the histories of all nodes, oldest event first. The nodes keep them if the cluster file has 'notify'."
    },
    footer = {"  cairn events", "  cairn events --json"},
    exitCodeList = {
      "0:done",
      "1:an error; the cause is on standard error",
      "2:the history of some nodes could not be read"
    })
public final class EventsCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(names = "--json", description = "the events with their whole messages, as JSON")
  private boolean json;

  @Override
  public Integer call() {
    ManageAlerts.Timeline timeline = new ManageAlerts(cluster.invocation()).events();
    System.out.print(
        json
            ? EventsView.json(timeline.events(), timeline.unread())
            : EventsView.text(timeline.events(), Terminal.screen()));
    return ExitCode.of(timeline.unread().isEmpty() ? Result.DONE : Result.ATTENTION);
  }
}

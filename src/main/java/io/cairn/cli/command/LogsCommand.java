package io.cairn.cli.command;

import io.cairn.app.ReadLogs;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.option.PointInTime;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.contract.LogEntry;
import io.cairn.view.LogsView;
import io.cairn.view.terminal.Screen;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "logs",
    description = {
      "Shows the journals of all nodes as one timeline.",
      "It has the messages of DRBD, Corosync, Pacemaker, Cairn's agents and the layers' units, oldest first. All times are UTC."
    },
    footer = {
      "  cairn logs                           the last hour",
      "  cairn logs db --follow               the stack of db, until Ctrl-C",
      "  cairn logs --since 9h --until 8h",
      "  cairn logs --bundle report.zip       for a bug report"
    },
    exitCodeList = {
      "0:done",
      "1:an error; the cause is on standard error",
      "2:a node did not answer, or has more entries than are shown"
    })
public final class LogsCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "LAYER",
      description = "leave out the layers of other stacks")
  private Optional<String> layer = Optional.empty();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "an age such as 30m or 7d, or a time such as '2026-01-05 03:00' (default: ${DEFAULT-VALUE})")
  private String since = "1h";

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "the end of the period, in the same form")
  private Optional<String> until = Optional.empty();

  @Option(names = "--follow", description = "then show new entries, until Ctrl-C")
  private boolean follow;

  @Option(names = "--json", description = "one line of JSON for each entry")
  private boolean json;

  @Option(
      names = "--bundle",
      paramLabel = "ZIP",
      description =
          "write the timeline, the status and the survey to a new file, without the workloads' own output")
  private Optional<Path> bundle = Optional.empty();

  @Override
  public Integer call() {
    if (bundle.isPresent() && (follow || json)) {
      throw new UserException("--bundle writes a file: leave out --follow and --json.");
    }
    if (follow && until.isPresent()) {
      throw new UserException("--follow has no end: leave out --until.");
    }
    Instant now = Instant.now();
    Instant start = PointInTime.parse("--since", since, now);
    Optional<Instant> end = until.map(text -> PointInTime.parse("--until", text, now));
    if (end.filter(start::isAfter).isPresent()) {
      throw new UserException("--until is before --since, which is " + since + ".");
    }
    ReadLogs logs = new ReadLogs(cluster.invocation(), layer, start, end);
    Screen screen = Terminal.screen();
    Consumer<LogEntry> output =
        entry -> System.out.print(json ? LogsView.json(entry) : LogsView.text(entry, screen));
    if (follow) {
      logs.follow(output);
      return ExitCode.OK;
    }
    return ExitCode.of(bundle.map(logs::bundle).orElseGet(() -> logs.print(output)));
  }
}

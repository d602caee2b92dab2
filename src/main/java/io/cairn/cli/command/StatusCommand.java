package io.cairn.cli.command;

import io.cairn.app.InspectCluster;
import io.cairn.app.file.SelectedNames;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.option.SelectionOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.StatusWatch;
import io.cairn.cli.terminal.Terminal;
import io.cairn.view.status.MonitoringLine;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusJson;
import io.cairn.view.status.StatusText;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "status",
    description = {
      "Shows the state of every layer on every node, and any problems.",
      "--node and --target select a part, with the layers below it; problems elsewhere are still shown."
    },
    exitCodeList = {
      "0:done, whatever the cluster's state",
      "1:an error; the cause is on standard error",
      "2:with --exit-code: something is wrong",
      "3:with --monitoring: unknown; there 1 is a warning, and 2 critical"
    },
    footer = {
      "  cairn status                    the whole cluster",
      "  cairn status --watch            the same, refreshed until Ctrl-C",
      "  cairn status --target mysql     the container mysql, and the layers below it",
      "  cairn status --json --watch     one line of JSON for each survey",
      "  cairn status --exit-code        0 if healthy, else 2; 1 if no node answers",
      "  cairn status --monitoring       one line for Nagios, Icinga or Checkmk",
      "  cairn status --prometheus       metrics for Prometheus"
    })
public final class StatusCommand implements Callable<Integer> {
  public static final String MONITORING = "--monitoring";

  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private SelectionOptions part = new SelectionOptions();

  @Option(names = "--json", description = "everything, as JSON; with --watch one line per survey")
  private boolean json;

  @Option(names = "--watch", description = "refresh until Ctrl-C")
  private boolean watch;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      defaultValue = "2",
      description = "with --watch: pause between two surveys (default: ${DEFAULT-VALUE})")
  private int interval;

  @Option(
      names = "--exit-code",
      description = "exit with 2 if something is wrong, and with 1 if no node answers")
  private boolean exitCode;

  @Option(
      names = MONITORING,
      description =
          "one line with performance data, and the exit code of a Nagios, Icinga or Checkmk plugin")
  private boolean monitoring;

  @Option(
      names = "--prometheus",
      description = "the whole cluster as Prometheus metrics, for the textfile collector")
  private boolean prometheus;

  @Override
  public Integer call() throws InterruptedException {
    if (interval < 1) {
      throw new UserException("--interval " + interval + ": the pause is at least 1 second.");
    }
    if (monitoring && (watch || json || exitCode)) {
      throw new UserException(
          "--monitoring prints one line: leave out --watch, --json and --exit-code.");
    }
    if (prometheus
        && (watch || json || exitCode || monitoring || !part.names().equals(SelectedNames.ALL))) {
      throw new UserException(
          "--prometheus prints the whole cluster once: leave out the other options of status.");
    }
    if (exitCode && watch) {
      throw new UserException("--watch has no end, and so no exit code: leave one of them out.");
    }
    InspectCluster inspect = new InspectCluster(cluster.invocation(), part.names());
    if (watch) {
      watch(inspect);
      return ExitCode.OK;
    }
    if (prometheus) {
      System.out.print(inspect.metrics());
      return ExitCode.OK;
    }
    if (monitoring) {
      return tell(MonitoringLine.of(inspect.silentStatus()));
    }
    Status status = inspect.status();
    System.out.print(json ? StatusJson.of(status) : StatusText.of(status, Terminal.screen()));
    return exitCode ? exitCode(status) : ExitCode.OK;
  }

  private static int exitCode(Status status) {
    if (status.isSilent()) {
      return ExitCode.ERROR;
    }
    return MonitoringLine.of(status).state() == MonitoringLine.State.OK
        ? ExitCode.OK
        : ExitCode.CHANGES;
  }

  /** Icinga takes standard error for output too, so nothing is written there. */
  private static int tell(MonitoringLine line) {
    System.out.println(line.text());
    return line.state().exitCode();
  }

  /**
   * Whether the command line runs the monitoring plugin, which also reports errors in its one line.
   */
  public static boolean isMonitoring(CommandLine command, List<String> words) {
    return command.getCommandSpec().userObject() instanceof StatusCommand
        && words.contains(MONITORING);
  }

  /** Prints a plugin's UNKNOWN line, and returns its exit code. */
  public static int unknown(String why) {
    return tell(MonitoringLine.unknown(why));
  }

  private void watch(InspectCluster inspect) throws InterruptedException {
    try (InspectCluster.Watch source = inspect.watch()) {
      StatusWatch watch = new StatusWatch(source, interval);
      if (json) {
        watch.json();
      } else if (Terminal.isScreen(Terminal.Output.STANDARD)) {
        watch.onScreen();
      } else {
        watch.text();
      }
    }
  }
}

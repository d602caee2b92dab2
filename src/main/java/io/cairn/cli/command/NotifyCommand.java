package io.cairn.cli.command;

import io.cairn.app.ManageAlerts;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "notify",
    description = {
      "Tests the alerts, or sets their secret URL.",
      "The nodes send alerts to the receivers in the cluster file's 'notify' section."
    },
    footer = {"  cairn notify --test", "  cairn notify --set-webhook --test"},
    exitCodeList = {"0:done", "1:an error, or a message was not accepted"})
public final class NotifyCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(names = "--test", description = "send a test message from each node to each receiver")
  private boolean test;

  @Option(
      names = "--set-webhook",
      description = "for 'webhook: secret': ask for the URL, at the terminal or on standard input")
  private boolean setWebhook;

  @Override
  public Integer call() {
    if (!test && !setWebhook) {
      throw new UserException("name what to do: --test, --set-webhook, or both.");
    }
    ManageAlerts alerts = new ManageAlerts(cluster.invocation());
    if (setWebhook) {
      alerts.setWebhook();
    }
    return test ? ExitCode.of(alerts.test()) : ExitCode.OK;
  }
}

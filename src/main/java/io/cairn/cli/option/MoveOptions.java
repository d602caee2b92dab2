package io.cairn.cli.option;

import io.cairn.app.MoveChoices;
import picocli.CommandLine.Option;

/** The options of the commands that move workloads. */
public final class MoveOptions {
  @Option(
      names = "--offline",
      description = "restart a VM on the other node, instead of migrating it live")
  private boolean offline;

  @Option(
      names = "--force",
      description = "kill a workload that exceeds its stop-timeout, instead of giving up the move")
  private boolean force;

  public MoveChoices choices() {
    return new MoveChoices(offline, force);
  }
}

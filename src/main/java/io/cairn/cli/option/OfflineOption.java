package io.cairn.cli.option;

import picocli.CommandLine.Option;

/** The option of the commands that move VMs. */
public final class OfflineOption {
  @Option(
      names = "--offline",
      description = "restart a VM on the other node, instead of migrating it live")
  private boolean offline;

  public boolean isGiven() {
    return offline;
  }
}

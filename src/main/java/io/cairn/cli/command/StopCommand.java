package io.cairn.cli.command;

import io.cairn.app.ControlLayer;
import io.cairn.app.port.Result;
import picocli.CommandLine.Command;

@Command(
    name = "stop",
    description = {
      "Stops a service, container or VM until it is started again.",
      "The layers over it stop too. Its storage stays active, and can move. No node starts it, also after a reboot or a failover, and 'apply' leaves it alone."
    },
    footer = {"  cairn stop db", "  cairn start db"})
public final class StopCommand extends LayerControlCommand {
  @Override
  Result run(ControlLayer control) {
    return control.stop();
  }
}

package io.cairn.cli.command;

import io.cairn.app.ControlLayer;
import io.cairn.app.port.Result;
import picocli.CommandLine.Command;

@Command(
    name = "restart",
    description = {
      "Restarts a service, container or VM.",
      "The layers over it restart too. Pacemaker counts no failure. A service that runs on several nodes restarts on one after the other."
    },
    footer = {"  cairn restart db"})
public final class RestartCommand extends LayerControlCommand {
  @Override
  Result run(ControlLayer control) {
    return control.restart();
  }
}

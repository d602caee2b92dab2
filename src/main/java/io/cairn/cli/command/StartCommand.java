package io.cairn.cli.command;

import io.cairn.app.ControlLayer;
import io.cairn.app.port.Result;
import picocli.CommandLine.Command;

@Command(
    name = "start",
    description = {
      "Starts a stopped service, container or VM.",
      "The layers over it start too, and are monitored again."
    },
    footer = {"  cairn start db"})
public final class StartCommand extends LayerControlCommand {
  @Override
  Result run(ControlLayer control) {
    return control.start();
  }
}

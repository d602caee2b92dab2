package io.cairn.cli.command;

import io.cairn.app.ControlLayer;
import io.cairn.app.port.Result;
import picocli.CommandLine.Command;

@Command(
    name = "pause",
    description = {
      "Leaves a service, container or VM to you, for maintenance.",
      "Nothing is stopped, and its storage stays mounted. Neither Cairn nor Pacemaker restarts or moves it. If its node fails or reboots, no node starts it."
    },
    footer = {"  cairn pause db     then stop, upgrade or repair it", "  cairn resume db"})
public final class PauseCommand extends LayerControlCommand {
  @Override
  Result run(ControlLayer control) {
    return control.pause();
  }
}

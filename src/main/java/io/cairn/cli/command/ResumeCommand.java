package io.cairn.cli.command;

import io.cairn.app.ControlLayer;
import io.cairn.app.port.Result;
import picocli.CommandLine.Command;

@Command(
    name = "resume",
    description = {
      "Ends the pause of a service, container or VM.",
      "Starts it if necessary, and checks that the standby could run it. If either fails, it stays paused."
    },
    footer = {"  cairn resume db"})
public final class ResumeCommand extends LayerControlCommand {
  @Override
  Result run(ControlLayer control) {
    return control.resume();
  }
}

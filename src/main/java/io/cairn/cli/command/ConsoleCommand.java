package io.cairn.cli.command;

import io.cairn.app.OpenConsole;
import io.cairn.app.port.Duplex;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.ScreenViewer;
import io.cairn.cli.terminal.SerialTerminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "console",
    description = {
      "Opens the screen or the serial console of a VM.",
      "Finds the node that runs the VM, and connects through SSH. The screen needs a VNC viewer that takes a Unix socket, such as TigerVNC."
    },
    footer = {"  cairn console web", "  cairn console web --serial     leave with Ctrl+]"})
public final class ConsoleCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(index = "0", paramLabel = "VM", description = "a kvm or xen layer")
  private String vm = "";

  @Option(names = "--serial", description = "the serial console, in this terminal")
  private boolean serial;

  @Option(
      names = "--viewer",
      paramLabel = "COMMAND",
      description =
          "the viewer, which gets the socket as its last argument (default: ${DEFAULT-VALUE})")
  private String viewer = "vncviewer";

  @Override
  public Integer call() throws IOException, InterruptedException {
    OpenConsole console = new OpenConsole(cluster.invocation(), vm);
    try (Duplex channel = serial ? console.serial() : console.screen()) {
      if (serial) {
        System.err.println("Connected to the serial console of " + vm + ". Leave with Ctrl+].");
        new SerialTerminal(OpenConsole.ESCAPE).attach(channel);
        System.err.println("\nDisconnected.");
      } else {
        new ScreenViewer(viewer).show(channel);
      }
    }
    return ExitCode.OK;
  }
}

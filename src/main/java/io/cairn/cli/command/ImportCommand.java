package io.cairn.cli.command;

import io.cairn.app.Conversion;
import io.cairn.app.ImportHeartbeat;
import io.cairn.cli.option.FileOption;
import io.cairn.cli.terminal.ExitCode;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "import",
    description = "Writes a cluster file from another program's configuration.",
    footer = {"  cairn import heartbeat /etc/ha.d"},
    synopsisSubcommandLabel = "COMMAND")
public final class ImportCommand {
  @Command(
      name = "heartbeat",
      description = {
        "Writes a cluster file from a Heartbeat configuration.",
        "Reads ha.cf and haresources in the directory, and drbd.conf and drbd.d there or in its parent. Lists the"
            + " settings that were not carried over, and the risks in the configuration. Exits with 2 if the file needs a decision."
      },
      footer = {
        "  cairn import heartbeat /etc/ha.d                 on one of the servers: writes cluster.yaml",
        "  cairn import heartbeat copy/ha.d -f shop.yaml    from a copy of their files"
      })
  int heartbeat(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "DIRECTORY", description = "the directory of ha.cf")
          Path directory) {
    Conversion conversion = ImportHeartbeat.run(directory, options.source());
    System.out.print(new ConversionReport(conversion, options).text());
    return conversion.needsDecisions() ? ExitCode.CHANGES : ExitCode.OK;
  }
}

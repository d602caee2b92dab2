package io.cairn.cli.command;

import io.cairn.app.Conversion;
import io.cairn.app.ImportHeartbeat;
import io.cairn.app.ImportVm;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.option.FileOption;
import io.cairn.cli.terminal.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "import",
    description = "Imports a VM, or another program's configuration.",
    footer = {"  cairn import vm app.ova", "  cairn import heartbeat /etc/ha.d"},
    synopsisSubcommandLabel = "COMMAND")
public final class ImportCommand {
  @Command(
      name = "vm",
      description = {
        "Adds an exported VM to the cluster file.",
        "Reads an OVA, an OVF or a single disk (VMDK, VHDX, qcow2, raw) with qemu-img, and writes the VM's entry. 'cairn apply'"
            + " then converts the disks onto replicated storage. The source stays unchanged."
      },
      footer = {
        "  cairn import vm app.ova",
        "  cairn import vm host1:/srv/import/dc.vhdx --name dc --network lan"
      })
  int vm(
      @Mixin ClusterOptions options,
      @Parameters(
              index = "0",
              paramLabel = "SOURCE",
              description = "a file on this computer, or NODE:PATH")
          String source,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description = "the layer's name (default: from the source)")
          Optional<String> name,
      @Option(
              names = "--over",
              paramLabel = "LAYER",
              description = "the volume group or thin pool (default: the only one)")
          Optional<String> over,
      @Option(
              names = "--network",
              paramLabel = "NETWORK",
              description = "once for each NIC (default: the only network with a bridge)")
          @Nullable List<String> networks,
      @Option(names = "--dry-run", description = "only print the entry") boolean isDryRun) {
    new ImportVm(options.invocation(), name, over, networks == null ? List.of() : networks)
        .run(source, isDryRun);
    return ExitCode.OK;
  }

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

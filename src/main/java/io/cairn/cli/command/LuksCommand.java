package io.cairn.cli.command;

import io.cairn.app.RecoveryPassphrase;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "luks",
    description = {
      "Shows or enters the recovery passphrase of an encrypted layer.",
      "It opens the data without the TPM, the key server or the key file."
    },
    footer = {"  cairn luks key crypt", "  cairn luks unlock crypt"},
    synopsisSubcommandLabel = "COMMAND")
public final class LuksCommand {
  private static final String LAYER = "a layer of type luks";

  @Command(
      name = "key",
      description = {
        "Shows the recovery passphrase.",
        "Write it down: it can be shown only while a node has the key."
      },
      footer = {"  cairn luks key crypt"})
  int key(
      @Mixin ChangeOptions options,
      @Parameters(index = "0", paramLabel = "LAYER", description = LAYER) String layer) {
    new RecoveryPassphrase(options.invocation(), layer).show();
    return ExitCode.OK;
  }

  @Command(
      name = "unlock",
      description = {
        "Unlocks the nodes that wait for their key.",
        "Asks for the recovery passphrase, at the terminal or on standard input."
      },
      footer = {"  cairn luks unlock crypt"})
  int unlock(
      @Mixin ChangeOptions options,
      @Parameters(index = "0", paramLabel = "LAYER", description = LAYER) String layer) {
    new RecoveryPassphrase(options.invocation(), layer).unlock();
    return ExitCode.OK;
  }
}

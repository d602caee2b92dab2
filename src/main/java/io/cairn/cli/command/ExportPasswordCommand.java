package io.cairn.cli.command;

import io.cairn.app.ChangeExportPassword;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "password",
    description = {
      "Sets an SMB user's password, or a CHAP secret.",
      "Asks for it at the terminal or on standard input, and stores it on the nodes."
    },
    footer = {"  cairn password docs accounting"})
public final class ExportPasswordCommand implements Callable<Integer> {
  @Mixin private ChangeOptions cluster = new ChangeOptions();

  @Parameters(index = "0", paramLabel = "LAYER", description = "the share or the target")
  private String layer = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "USER",
      description = "the user, if the share has several")
  private Optional<String> user = Optional.empty();

  @Override
  public Integer call() {
    new ChangeExportPassword(cluster.invocation(), layer, user).run();
    return ExitCode.OK;
  }
}

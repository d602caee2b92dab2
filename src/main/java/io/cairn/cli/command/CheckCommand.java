package io.cairn.cli.command;

import io.cairn.app.CheckFile;
import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.FileOption;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.yaml.Problem;
import io.cairn.graph.Cluster;
import io.cairn.graph.unit.Plural;
import io.cairn.view.FindingJson;
import io.cairn.view.FindingText;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "check",
    description = {"Checks a cluster file for errors and risks, without the nodes."},
    footer = {
      "  cairn check                     cluster.yaml in this directory",
      "  cairn check examples/erp.yaml   another file"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:nothing to complain about",
      "1:an error: nothing can be planned from the file",
      "2:only warnings"
    })
public final class CheckCommand implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;
  @Mixin private FileOption option = new FileOption();

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "the cluster file, the same as with -f")
  private @Nullable Path named;

  @Option(names = "--json", description = "the findings, as JSON")
  private boolean json;

  @Option(
      names = "--without-secrets",
      description = "for CI: a missing secret file, .env or env_file is no warning")
  private boolean withoutSecrets;

  @Override
  public Integer call() {
    if (named != null) {
      mustBeOne(named);
      option.file = named;
    }
    ClusterSource source = option.source();
    return switch (withoutSecrets ? source.parsedWithoutSecrets() : source.parsed()) {
      case ParseResult.Rejected(var problems) -> {
        if (json) {
          System.out.print(FindingJson.of(problems.stream().map(Problem::finding).toList()));
        }
        throw source.rejected(problems);
      }
      case ParseResult.Parsed(var file) -> {
        CheckFile check = CheckFile.of(file);
        System.out.print(json ? FindingJson.of(check.all()) : text(check));
        yield ExitCode.of(check.result());
      }
    };
  }

  private void mustBeOne(Path other) {
    boolean isGiven =
        Objects.requireNonNull(spec).commandLine().getParseResult().hasMatchedOption("--file");
    if (isGiven && !option.file.equals(other)) {
      throw new UserException(
          "check takes one file, and here are two: %s and %s.".formatted(option.file, other));
    }
  }

  private String text(CheckFile check) {
    Cluster cluster = check.file().cluster();
    return check.file().warnings().stream()
            .map(warning -> warning.render() + "\n")
            .collect(Collectors.joining())
        + FindingText.of(check.findings(), Terminal.screen())
        + "%s: %s, %s%s\n"
            .formatted(
                option.file,
                Plural.of(cluster.nodes().size(), "node"),
                Plural.of(cluster.layers().size(), "layer"),
                check.result() == Result.DONE ? ", nothing to complain about" : "");
  }
}

package io.cairn.cli.command;

import io.cairn.cli.terminal.ExitCode;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "completion",
    description = {
      "Prints a script for completion in bash, zsh or fish.",
      "The shell then completes commands, options, and the names of nodes and"
          + " layers, which it reads from the cluster file."
    },
    footer = {
      "  source <(cairn completion bash)      in ~/.bashrc",
      "  source <(cairn completion zsh)       in ~/.zshrc, after compinit",
      "  cairn completion fish | source       in ~/.config/fish/config.fish"
    })
public final class CompletionCommand implements Callable<Integer> {
  @Spec private @Nullable CommandSpec command;

  /** The supported shells. */
  enum Kind {
    BASH,
    ZSH,
    FISH
  }

  @Parameters(index = "0", paramLabel = "bash|zsh|fish", description = "for which shell")
  private Kind shell = Kind.BASH;

  @Override
  public Integer call() {
    CommandLine program = Objects.requireNonNull(command).root().commandLine();
    CompletionScript script = CompletionScript.of(program);
    System.out.print(
        switch (shell) {
          case BASH -> script.bash();
          case ZSH -> script.zsh();
          case FISH -> script.fish();
        });
    return ExitCode.OK;
  }
}

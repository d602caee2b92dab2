package io.cairn.cli.command;

import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The shell completion: one sh program that knows all commands and reads node and layer names from
 * the cluster file, and a few lines for each shell that run it. Pressing Tab starts no JVM.
 */
final class CompletionScript {

  private static final String BASH =
      """
      # Completion of cairn for bash. Load it with: source <(cairn completion bash)
      _cairn_core=@core@
      _cairn() {
        local IFS=$'\\n' found current=${COMP_WORDS[COMP_CWORD]}
        [ "$current" != = ] || current=
        found=$(sh -c "$_cairn_core" cairn "${COMP_WORDS[@]:1:COMP_CWORD-1}" "$current" 2>/dev/null)
        if [ "$found" = @files ]; then
          compopt -o filenames 2>/dev/null
          COMPREPLY=($(compgen -f -- "$current"))
        else
          COMPREPLY=($(compgen -W "$found" -- "$current"))
        fi
      }
      complete -F _cairn cairn
      """;

  private static final String ZSH =
      """
      #compdef cairn
      # Completion of cairn for zsh. Load it after compinit with: source <(cairn completion zsh)
      _cairn_core=@core@
      _cairn() {
        local found
        found=$(sh -c "$_cairn_core" cairn "${(@)words[2,CURRENT]}" 2>/dev/null)
        if [[ $found == @files ]]; then
          _files
        else
          compadd -- ${(f)found}
        fi
      }
      # zsh takes an installed file for the function itself, at its first call
      if [[ $funcstack[1] == _cairn ]]; then _cairn "$@"; else compdef _cairn cairn; fi
      """;

  private static final String FISH =
      """
      # Completion of cairn for fish. Load it with: cairn completion fish | source
      set -g __cairn_core @core@
      function __cairn_complete
        set -l words (commandline -opc)
        set -l current (commandline -ct)
        set -l found (sh -c $__cairn_core cairn $words[2..-1] "$current" 2>/dev/null)
        if test "$found" = @files
          __fish_complete_path "$current"
        else
          printf '%s\\n' $found
        end
      end
      complete -c cairn -f -a '(__cairn_complete)'
      """;

  private final String core;

  private CompletionScript(String core) {
    this.core = core;
  }

  static CompletionScript of(CommandLine program) {
    List<String> commands = new ArrayList<>();
    Map<String, String> arguments = new LinkedHashMap<>();
    walk(program, "", commands, arguments);
    String kinds =
        arguments.entrySet().stream()
            .map(
                entry ->
                    "    " + entry.getKey() + ") echo " + Shell.quote(entry.getValue()) + " ;;")
            .collect(Collectors.joining("\n"));
    return new CompletionScript(
        Script.resource(CompletionScript.class, "complete.sh")
            .withShell("commands", String.join("\n", commands))
            .withShell("arguments", kinds)
            .text());
  }

  String bash() {
    return BASH.replace("@core@", Shell.quote(core));
  }

  String zsh() {
    return ZSH.replace("@core@", Shell.quote(core));
  }

  /** In fish's single quotes a backslash and a quote are escaped (fish-doc, Quotes). */
  String fish() {
    return FISH.replace("@core@", "'" + core.replace("\\", "\\\\").replace("'", "\\'") + "'");
  }

  private static void walk(
      CommandLine command, String path, List<String> commands, Map<String, String> arguments) {
    List<String> options = new ArrayList<>();
    for (OptionSpec option : command.getCommandSpec().options()) {
      options.addAll(List.of(option.names()));
      if (option.arity().max() > 0) {
        // a value of unknown kind has no completions, but still consumes a word
        arguments.put(String.join("|", option.names()), kind(option).orElse("other"));
      }
    }
    commands.add(
        "    %s) commands=%s options=%s places=%s ;;"
            .formatted(
                Shell.quote(path),
                Shell.quote(String.join(" ", command.getSubcommands().keySet())),
                Shell.quote(String.join(" ", options)),
                Shell.quote(places(command))));
    command
        .getSubcommands()
        .forEach(
            (name, sub) ->
                walk(sub, path.isEmpty() ? name : path + " " + name, commands, arguments));
  }

  private static String places(CommandLine command) {
    return command.getCommandSpec().positionalParameters().stream()
        .map(
            (PositionalParamSpec place) ->
                kind(place).orElse("other") + (place.arity().max() > 1 ? "..." : ""))
        .collect(Collectors.joining(" "));
  }

  /** The completion kind of an argument, derived from its label in the help. */
  private static Optional<String> kind(ArgSpec argument) {
    String label = argument.paramLabel();
    return switch (label) {
      case "NODE" -> Optional.of("nodes");
      case "LAYER", "LAYER|CODE", "CONTAINER" -> Optional.of("layers");
      case "FILE" -> Optional.of("cluster");
      case "SAVED" -> Optional.of("files");
      default -> Optional.of(label).filter(words -> words.contains("|"));
    };
  }
}

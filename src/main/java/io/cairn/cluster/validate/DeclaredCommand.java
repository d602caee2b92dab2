package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.ReadyGrammar;
import io.cairn.cluster.grammar.RehearsalGrammar;
import io.cairn.cluster.grammar.RouteGrammar;
import io.cairn.cluster.grammar.ServiceFileGrammar;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.net.Endpoint;
import io.cairn.shell.Shebang;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The value of a key that takes a command.
 *
 * @param key as in {@code ready} or {@code route.check}
 */
record DeclaredCommand(String layer, String key, Value.Word word) {
  static List<DeclaredCommand> all(Draft draft) {
    List<DeclaredCommand> all = new ArrayList<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              all.addAll(in(name, "", layer, "run", ReadyGrammar.READY, "before-backup"));
              layer
                  .fields(RouteGrammar.ROUTE)
                  .ifPresent(route -> all.addAll(in(name, "route.", route, "run", "check")));
              layer
                  .fields(RehearsalGrammar.REHEARSE)
                  .ifPresent(fields -> all.addAll(in(name, "rehearse.", fields, "check")));
              ServiceFileGrammar.entries(layer)
                  .values()
                  .forEach(file -> all.addAll(in(name, "", file, "validate", "on-change")));
            });
    return all.stream().filter(command -> Endpoint.parse(command.word().text()).isEmpty()).toList();
  }

  private static List<DeclaredCommand> in(
      String layer, String prefix, Value.Fields fields, String... keys) {
    return Stream.of(keys)
        .flatMap(
            key ->
                fields
                    .word(key)
                    .map(word -> new DeclaredCommand(layer, prefix + key, word))
                    .stream())
        .toList();
  }

  /** The name of the shell that runs it; empty for another language. */
  Optional<String> shell() {
    return Shebang.of(word.text()).map(Shebang::shell).orElse(Optional.of("sh"));
  }

  boolean isJob() {
    return key.equals("run");
  }

  boolean isRoute() {
    return key.startsWith("route.");
  }

  /** Whether it may be meant to start a daemon. */
  boolean mayDetach() {
    return key.equals("on-change") || key.equals("route.run");
  }

  /** The effect of a command in the background. A job's unit has KillMode=control-group. */
  String inBackground() {
    return isJob()
        ? "When the shell ends, the job is killed, and counts as a success."
        : "Nothing waits for it, and '" + key + "' succeeds whatever its result.";
  }
}

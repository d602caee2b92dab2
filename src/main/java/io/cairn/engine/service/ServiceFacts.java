package io.cairn.engine.service;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.graph.Service;
import io.cairn.shell.Reply;
import java.util.List;

/**
 * The facts that one node reported about one service.
 *
 * @param unitState systemd's ActiveState; empty if unknown
 * @param result how the unit last ended
 * @param ready the result of its {@code ready} check; only a running service is checked
 * @param triggers the sockets, timers and paths that start it and do not follow it yet
 * @param missing its packages that are not installed
 */
record ServiceFacts(
    String unitState,
    String result,
    boolean enabled,
    ReadyState ready,
    List<String> triggers,
    List<String> missing,
    Ids users,
    Ids groups) {
  ServiceFacts {
    triggers = List.copyOf(triggers);
    missing = List.copyOf(missing);
  }

  static ServiceFacts of(Service layer, NodeFacts facts) {
    List<String> out =
        facts.reply(ServiceProbes.service(layer)).map(Reply::out).orElse("").lines().toList();
    List<String[]> lines = out.stream().map(line -> line.split(" ")).toList();
    return new ServiceFacts(
        first(lines, "unit"),
        first(lines, "result"),
        first(lines, "enabled").equals("enabled"),
        ReadyState.parse(out),
        lines.stream()
            .filter(line -> line.length == 2 && line[0].equals(ServiceTriggers.WORD))
            .map(line -> line[1])
            .toList(),
        layer.packages().stream()
            .filter(name -> !facts.system().packages().containsKey(name))
            .toList(),
        Ids.parse(IdKind.USER, lines),
        Ids.parse(IdKind.GROUP, lines));
  }

  private static String first(List<String[]> lines, String word) {
    return lines.stream()
        .filter(line -> line.length == 2 && line[0].equals(word))
        .map(line -> line[1])
        .findFirst()
        .orElse("");
  }

  Ids ids(IdKind kind) {
    return switch (kind) {
      case USER -> users;
      case GROUP -> groups;
    };
  }

  /** Whether the service runs, and has not failed its {@code ready} check. */
  boolean answers() {
    return isUp() && ready.kind() != ReadyState.Kind.NO_ANSWER;
  }

  boolean isUp() {
    return unitState.equals("active");
  }
}

package io.cairn.engine.timer;

import io.cairn.contract.LayerScripts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Timer;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts that one node reported about one timer: lines of a key and a value. */
record TimerFacts(List<String> lines) {
  TimerFacts {
    lines = List.copyOf(lines);
  }

  static Probe probe(TimerFiles files) {
    return new Probe(
        name(files.layer()),
        """
        for link in %1$s; do [ ! -L "$link" ] || printf 'link %%s\\n' "$link"; done
        [ ! -e %2$s ] || sh %2$s report
        """
            .formatted(files.anyLink(), LayerScripts.TIMER.path(files.layer().name())));
  }

  static TimerFacts of(Timer layer, NodeFacts facts) {
    return new TimerFacts(facts.reply(name(layer)).map(Reply::out).orElse("").lines().toList());
  }

  private static String name(Timer layer) {
    return "timer:" + layer.name();
  }

  List<String> links() {
    return values("link ").sorted().toList();
  }

  boolean isActive() {
    return lines.contains("active yes");
  }

  boolean isRunning() {
    return lines.contains("running yes");
  }

  /** The time of the last start on any node. */
  Optional<String> started() {
    return values("started ").findFirst();
  }

  Optional<String> failure() {
    return values("failure ").findFirst();
  }

  private Stream<String> values(String prefix) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()));
  }
}

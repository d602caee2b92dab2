package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.name.LayerName;
import java.util.List;

/**
 * The timers that Cairn has installed on a node; known on every node, like {@link NotifyMarker}.
 */
public final class TimerMarker {
  /**
   * One script for each timer, with its name: the first file to be written, and the last to be
   * removed.
   */
  public static final String DIRECTORY = "/usr/local/lib/cairn/timers/";

  private static final String PREFIX = "timer ";

  public static final String SCRIPT =
      "for each in %s*.sh; do [ ! -e \"$each\" ] || echo \"%s${each##*/}\"; done"
          .formatted(DIRECTORY, PREFIX);

  private TimerMarker() {}

  public static String path(LayerName timer) {
    return DIRECTORY + timer + ".sh";
  }

  public static List<LayerName> on(NodeFacts facts) {
    return facts.reply(NotifyMarker.PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(PREFIX))
        .map(line -> line.substring(PREFIX.length()).replaceFirst("\\.sh$", ""))
        .filter(LayerName::isValid)
        .map(LayerName::new)
        .toList();
  }
}

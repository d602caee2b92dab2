package io.cairn.view.status;

import io.cairn.contract.LayerState;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinPool;
import io.cairn.view.LayerWords;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The usage of thin pools and caches on each node, for screens too narrow to show it in the layer
 * table. A filling pool or an ineffective cache must be visible before it causes a problem.
 */
record PoolsAndCaches(Status status, Screen screen) {
  private static final String INDENT = "  ";

  /** Each layer, with a line for every node that has usage to report. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Layer layer : status.shownLayers()) {
      List<LayerState> telling =
          status.nodesOf(layer).stream()
              .flatMap(node -> status.state(layer.name(), node).stream())
              .filter(state -> isTelling(layer, state))
              .toList();
      if (!telling.isEmpty()) {
        lines.add(layer.name().text());
        lines.addAll(lines(telling));
      }
    }
    return lines;
  }

  private static boolean isTelling(Layer layer, LayerState state) {
    boolean isThere =
        switch (state.health()) {
          case OK, BUSY, DEGRADED, FAILED -> !state.detail().isEmpty();
          case ABSENT, UNKNOWN -> false;
        };
    return isThere
        && (layer instanceof ThinPool
            ? state.fill().isPresent()
            : LayerWords.cache(layer).isPresent());
  }

  private List<String> lines(List<LayerState> states) {
    int widest =
        states.stream().mapToInt(state -> Prose.length(state.node().text())).max().orElse(0);
    String blanks = " ".repeat(INDENT.length() + widest + 2);
    List<String> lines = new ArrayList<>();
    for (LayerState state : states) {
      String lead = INDENT + Prose.pad(state.node().text(), widest) + "  ";
      for (String line : Prose.wrapList(words(state), screen.width() - blanks.length())) {
        lines.add(lead + line);
        lead = blanks;
      }
    }
    return lines;
  }

  private static String words(LayerState state) {
    return Stream.concat(
            Stream.of(state.detail()),
            state.fill().flatMap(LayerState.Fill::pace).map(LayerState.Pace::sentence).stream())
        .collect(Collectors.joining(", "));
  }
}

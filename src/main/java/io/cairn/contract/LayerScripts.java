package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.name.LayerName;
import java.util.List;

/**
 * The scripts that Cairn has installed for single layers; known on every node, like {@link
 * NotifyMarker}. A layer's script is its first file to be written, and its last to be removed.
 */
public enum LayerScripts {
  TIMER("timer"),
  REHEARSAL("rehearsal");

  private final String word;

  LayerScripts(String word) {
    this.word = word;
  }

  public String directory() {
    return "/usr/local/lib/cairn/" + word + "s/";
  }

  public String path(LayerName layer) {
    return directory() + layer + ".sh";
  }

  /** A part of the probe {@link NotifyMarker#PROBE}. */
  public String probe() {
    return "for each in %s*.sh; do [ ! -e \"$each\" ] || echo \"%s ${each##*/}\"; done"
        .formatted(directory(), word);
  }

  public List<LayerName> on(NodeFacts facts) {
    return facts.reply(NotifyMarker.PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1).replaceFirst("\\.sh$", ""))
        .filter(LayerName::isValid)
        .map(LayerName::new)
        .toList();
  }
}

package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;

/** Whether Cairn has configured a UPS on a node; known on every node, like {@link NotifyMarker}. */
public final class UpsMarker {
  /**
   * The script that shuts the node down: the first file to be written, and the last to be removed.
   */
  public static final String PATH = "/usr/local/lib/cairn/ups-shutdown.sh";

  private static final String LINE = "ups installed";

  public static final String SCRIPT = "[ ! -e %s ] || echo '%s'".formatted(PATH, LINE);

  private UpsMarker() {}

  public static boolean isOn(NodeFacts facts) {
    return facts.reply(NotifyMarker.PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .anyMatch(LINE::equals);
  }
}

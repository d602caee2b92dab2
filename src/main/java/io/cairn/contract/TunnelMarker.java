package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.net.InterfaceName;
import java.util.List;

/**
 * The WireGuard networks that Cairn has built on a node; known on every node, like {@link
 * NotifyMarker}.
 */
public final class TunnelMarker {
  /** Has one directory for each, named after its interface. */
  public static final String HOME = "/var/lib/cairn/wireguard";

  private static final String PREFIX = "tunnel installed ";

  public static final String SCRIPT =
      "for each in %s/*; do [ ! -d \"$each\" ] || echo \"%s${each##*/}\"; done"
          .formatted(HOME, PREFIX);

  private TunnelMarker() {}

  public static List<InterfaceName> on(NodeFacts facts) {
    return facts.reply(NotifyMarker.PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(PREFIX))
        .map(line -> line.substring(PREFIX.length()))
        .filter(InterfaceName::isValid)
        .map(InterfaceName::new)
        .toList();
  }
}

package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;

/**
 * Whether a node has files for alerts. A probe that every node answers reports this, so a cluster
 * without {@code notify} needs no probe of its own to find what it has to remove.
 */
public final class NotifyMarker {
  /** The directory of the settings, the spool and the history. */
  public static final String HOME = "/var/lib/cairn/notify";

  /** The name of the probe that includes {@link #SCRIPT}. */
  public static final String PROBE = "node:candidates";

  private static final String LINE = "notify installed";

  public static final String SCRIPT = "[ ! -d %s ] || echo '%s'".formatted(HOME, LINE);

  private NotifyMarker() {}

  public static boolean isOn(NodeFacts facts) {
    return facts.reply(PROBE).stream().flatMap(reply -> reply.out().lines()).anyMatch(LINE::equals);
  }
}

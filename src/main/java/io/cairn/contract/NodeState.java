package io.cairn.contract;

import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Printable;
import java.util.List;

/**
 * The state of one aspect of a node itself, as opposed to its layers.
 *
 * @param aspect one or two words, as in {@code time}, {@code network lan}
 * @param detail the observed state, as in {@code br0 up with 10.1.0.5/24 over eth0}
 * @param findings its problems
 */
public record NodeState(
    NodeName node, String aspect, Health health, String detail, List<Finding> findings) {
  /** The aspect of a node's backups. */
  public static final String BACKUP = "backup";

  /** Followed by the layer's name, the aspect of a standby's rehearsals. */
  public static final String REHEARSAL = "rehearsal ";

  public NodeState {
    detail = IpAddress.shortenedIn(Printable.text(detail));
    findings = List.copyOf(findings);
  }

  public boolean isRehearsal() {
    return aspect.startsWith(REHEARSAL);
  }

  /** The aspect of a node's link to that network. */
  public static String aspectOf(NetworkName network) {
    return "network " + network;
  }
}

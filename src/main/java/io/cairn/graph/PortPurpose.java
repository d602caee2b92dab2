package io.cairn.graph;

import java.util.stream.Stream;

/**
 * The purpose of a firewall rule. Its label is the rule's comment on the node, from which later
 * runs read it back, so a label must never change.
 */
public enum PortPurpose {
  DECLARED(FirewallPorts.DECLARED),
  TIME("time"),
  UPS("UPS"),
  WIREGUARD("WireGuard"),
  COROSYNC("Corosync"),
  QNETD("corosync-qnetd"),
  DLM("DLM"),
  TANG("Tang"),
  LIVE_MIGRATION("live migration"),
  DRBD("DRBD "),
  GLUSTER("GlusterFS "),
  /** The ports of any other layer, labeled with its name alone. */
  LAYER("");

  private final String label;

  PortPurpose(String label) {
    this.label = label;
  }

  static PortPurpose parse(String label) {
    return Stream.of(values())
        .filter(
            purpose ->
                (purpose == DRBD || purpose == GLUSTER)
                    ? label.startsWith(purpose.label)
                    : label.equals(purpose.label))
        .findFirst()
        .orElse(LAYER);
  }

  /** The label, or its part before the layer's name. */
  public String label() {
    return label;
  }
}

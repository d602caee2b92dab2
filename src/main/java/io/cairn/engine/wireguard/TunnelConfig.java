package io.cairn.engine.wireguard;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Tunnel;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** The declared state of one WireGuard network on one node. */
record TunnelConfig(Network network, NodeName node) {
  /** The headers of IPv4, UDP, VXLAN and Ethernet, in bytes (RFC 7348, section 5). */
  private static final int VXLAN_BYTES = 50;

  /**
   * For a path of 1500 bytes. WireGuard takes 80 over IPv6; over IPv4 that leaves room for PPPoE.
   */
  private static final int DEFAULT_MTU = 1500 - 80 - VXLAN_BYTES;

  static List<TunnelConfig> on(NodeName node, Cluster cluster) {
    return cluster.tunnelsOn(node).stream()
        .map(network -> new TunnelConfig(network, node))
        .toList();
  }

  private Tunnel tunnel() {
    return network.tunnel().orElseThrow();
  }

  /** The same network on its other nodes. */
  List<TunnelConfig> peers() {
    return tunnel().ends().keySet().stream()
        .filter(other -> !other.equals(node))
        .map(other -> new TunnelConfig(network, other))
        .toList();
  }

  InterfaceName device() {
    return network.deviceOn(node);
  }

  TunnelPaths paths() {
    return new TunnelPaths(device());
  }

  int port() {
    return tunnel().port();
  }

  int mtu() {
    return network.mtu().orElse(DEFAULT_MTU);
  }

  IpAddress address() {
    return tunnel().end(node).orElseThrow().address();
  }

  Subnet withPrefix() {
    return new Subnet(address(), network.subnet().prefix());
  }

  /**
   * Follows from the address, so it outlasts a boot and a replaced server, and marks the interface
   * as Cairn's.
   */
  String mac() {
    return "02:ca:" + HexFormat.ofDelimiter(":").formatHex(address().value().getAddress());
  }

  /** With the port, as wg(8) takes it. */
  String endpoint() {
    IpAddress outside = tunnel().end(node).orElseThrow().endpoint();
    return (outside.isIpv4() ? outside.toString() : "[" + outside.shortText() + "]") + ":" + port();
  }

  String shown() {
    return "%s with %s and MTU %d over WireGuard".formatted(device(), withPrefix(), mtu());
  }

  ManagedFile script(String path) {
    String peers =
        peers().stream()
            .map(
                peer ->
                    "%s %s %s %s"
                        .formatted(peer.node(), peer.address(), peer.mac(), peer.endpoint()))
            .collect(Collectors.joining("\n"));
    return ManagedFile.whole(
        path,
        paths()
            .template("up.sh")
            .withShell("address", withPrefix())
            .withShell("subnet", network.subnet())
            .with("device", device())
            .with("mac", mac())
            .with("peers", peers)
            .with("port", port())
            .with("outerMtu", mtu() + VXLAN_BYTES)
            .with("mtu", mtu())
            .text());
  }

  // DRBD and Corosync start after network-online.target. The endpoints are literal addresses, so
  // the script needs no other network. Without ExecStop=, a restart interrupts nothing.
  ManagedFile unit() {
    return ManagedFile.whole(
        Units.path(paths().unit()),
        """
        [Unit]
        Description=WireGuard network on %s (Cairn)
        RequiresMountsFor=%s
        After=network-pre.target
        Before=network-online.target
        StartLimitIntervalSec=0

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=/bin/sh %s
        Restart=on-failure
        RestartSec=10

        [Install]
        WantedBy=multi-user.target
        """
            .formatted(device(), paths().home(), paths().script()));
  }
}

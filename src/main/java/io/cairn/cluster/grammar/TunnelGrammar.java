package io.cairn.cluster.grammar;

/** The {@code wireguard} mapping of a network. */
public final class TunnelGrammar {
  public static final Form WIREGUARD =
      Form.of(
          Key.required(
              "port",
              new Shape.Count(1, 65_535),
              "The UDP port on which every node listens.",
              "51820"),
          Key.optional(
              "address",
              new Shape.Named(TextRule.NODE_NAME, new Shape.Text(TextRule.ADDRESS)),
              "the node's own `address`, if it is in the subnet",
              "Each node's address inside the tunnel.",
              "{ node1: 10.99.0.1, node2: 10.99.0.2 }"),
          Key.optional(
              "endpoint",
              new Shape.Named(TextRule.NODE_NAME, new Shape.Text(TextRule.ADDRESS)),
              "the IP address in the node's `ssh`",
              "Each node's public address, to which the other nodes send the encrypted packets.",
              "{ node1: 198.51.100.5 }"));

  static final Key KEY =
      Key.optional(
          "wireguard",
          new Shape.Fields(WIREGUARD),
          "none; the network is not encrypted",
          "Makes the network an encrypted tunnel between its nodes. Cairn creates `interface`, with an MTU of 1370 unless `mtu` is set.",
          "{ port: 51820 }");

  private TunnelGrammar() {}
}

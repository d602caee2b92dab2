package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;

/**
 * A floating IP (VIP), held only by the node where the layer below is active.
 *
 * @param external whether the provider also associates a public IP with it
 * @param balance the ports that are load-balanced across the healthy nodes
 */
public record Vip(
    LayerName name,
    Below over,
    SiteAddresses sites,
    boolean external,
    List<Integer> balance,
    Optional<RouteHook> route)
    implements TopLayer {
  public Vip {
    balance = List.copyOf(balance);
  }

  /** The address, for uses that cannot have one for each site (FILE-261). */
  public Subnet address() {
    return sites.first().address();
  }

  @Override
  public Optional<String> label() {
    return Optional.of(sites.label());
  }

  @Override
  public String type() {
    return "address";
  }
}

package io.cairn.engine.network.change;

import io.cairn.contract.step.Effect;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import java.util.List;
import java.util.Optional;

/** The comparison of one declared network with the state of one node. */
public final class Decider {
  private final DesiredNetwork wanted;
  private final NetworkFacts facts;
  private final NetworkRefusals refusals;

  public Decider(DesiredNetwork wanted, NetworkFacts facts, NetworkRefusals refusals) {
    this.wanted = wanted;
    this.facts = facts;
    this.refusals = refusals;
  }

  public DesiredNetwork wanted() {
    return wanted;
  }

  public NetworkFacts facts() {
    return facts;
  }

  public NetworkRefusals refusals() {
    return refusals;
  }

  /**
   * Decides whether the network is left alone, persisted, changed or refused.
   *
   * @param config the node's configuration, as it will be after the changes for other networks
   */
  public Decision decide(Optional<Configuration> config) {
    Optional<Link> device = facts.link(wanted.device().text());
    if (device.isEmpty()) {
      return new Decision.Refuse(refusals.missing(facts, wanted.nic().text()));
    }
    if (fits() && config.filter(c -> c.lacksMtu(wanted, device.get())).isEmpty()) {
      return config
          .filter(c -> isForgotten(c))
          .map(c -> c.persist(this))
          .orElse(new Decision.Fits());
    }
    Optional<Finding> unmanaged = refusals.unmanaged(config, facts, List.of(device.get().name()));
    if (unmanaged.isPresent()) {
      return new Decision.Refuse(unmanaged.get());
    }
    if (device.get().master().filter(master -> !isOurs(master)).isPresent()) {
      return new Decision.Refuse(refusals.port(device.get()));
    }
    return config.orElseThrow().change(this, device.get());
  }

  /** Nothing was configured, so the new interfaces are brought up. */
  public Decision fresh(Configuration after) {
    return change(
        after, List.of(), Effect.SAFE, wanted.device() + " has no address and no configuration");
  }

  /** As {@link #fresh}, for a bond or VLAN that has to be taken down first. */
  public Decision restarted(Configuration after) {
    return change(
        after, List.of(wanted.device().text()), Effect.SAFE, wanted.device() + " has no address");
  }

  /**
   * Cairn's own files exist, but the node differs from them.
   *
   * @param down the interfaces to take down first
   */
  public Decision renewed(Configuration after, Link device, List<String> down) {
    String why =
        fits()
            ? "the declared MTU is not in the configuration"
            : "the current state differs from the cluster file: "
                + NetworkRefusals.shown(facts, wanted);
    // an adjustment is disruptive too: many drivers restart the NIC for a new MTU
    Effect effect = isInUse(device) ? Effect.DISRUPTIVE : Effect.SAFE;
    return isConnected()
        ? new Decision.Change(wanted, after, List.of(), List.of(), List.of(), mtus(), effect, why)
        : change(after, down, effect, why);
  }

  /** The interface's configuration moves to its bridge or bond. */
  public Decision takenOver(Configuration after) {
    return change(
        after,
        List.of(source().name()),
        Effect.DISRUPTIVE,
        wanted.carrier() + " does not exist, and the address is on " + source().name());
  }

  private Decision change(Configuration after, List<String> down, Effect effect, String why) {
    return new Decision.Change(wanted, after, down, ups(), made(), mtus(), effect, why);
  }

  /** Whether address, bridge, MTU and default route are as declared, whoever configured them. */
  public boolean fits() {
    return isConnected() && mtus().isEmpty();
  }

  /** As {@link #fits}, with any MTU. */
  public boolean isConnected() {
    Optional<Link> carrier = facts.link(wanted.carrier().text());
    boolean addressed =
        wanted.address().isEmpty()
            || carrier
                .filter(link -> link.addresses().contains(wanted.address().get()))
                .isPresent();
    boolean bridged =
        wanted.bridge().isEmpty()
            || (carrier.filter(Link::isBridge).isPresent()
                && facts
                    .link(wanted.device().text())
                    .filter(link -> link.master().equals(wanted.bridge().map(InterfaceName::text)))
                    .isPresent());
    boolean up = carrier.filter(link -> link.state() == Link.State.UP).isPresent();
    return addressed && bridged && up && isRouted();
  }

  private List<Adjustment> mtus() {
    return wanted.interfaces().stream()
        .flatMap(name -> facts.link(name).stream())
        .flatMap(link -> Adjustment.mtu(link, wanted.mtu()).stream())
        .toList();
  }

  // a default route over another interface is the administrator's choice, and is kept
  private boolean isRouted() {
    return wanted.gateway().isEmpty()
        || wanted.address().isEmpty()
        || facts
            .route(wanted.gateway().get())
            .filter(
                route -> route.gateway().equals(wanted.gateway().get()) || !isOurs(route.device()))
            .isPresent();
  }

  boolean isOurs(String name) {
    return wanted.owns(name);
  }

  /** The interface whose address moves, if any does: a member of a new bond, or else the device. */
  public Link source() {
    Link device = facts.link(wanted.device().text()).orElseThrow();
    return device.exists() ? device : BondDecider.source(wanted, facts).orElse(device);
  }

  /** Whether the address belongs on another interface than {@link #source}. */
  public boolean movesAddress() {
    return !source().name().equals(wanted.carrier().text());
  }

  private boolean isForgotten(Configuration config) {
    boolean foreign = facts.foreign().containsKey(wanted.carrier().text());
    // wg-quick or OpenVPN creates a tunnel, and gives it its address
    boolean isTunnel =
        facts
            .link(wanted.carrier().text())
            .filter(link -> link.kind().matches("wireguard|tun|ovpn.*"))
            .isPresent();
    return !foreign && !isTunnel && !config.names(wanted.carrier().text());
  }

  /** The gateway to write: none where another interface has the default route already. */
  public Optional<IpAddress> gateway() {
    return wanted
        .gateway()
        .filter(_ -> wanted.address().isPresent())
        .filter(
            gateway ->
                facts
                    .route(gateway)
                    .map(NetworkFacts.Route::device)
                    .filter(d -> !isOurs(d))
                    .isEmpty());
  }

  /** The interfaces to bring up, a bridge after its port. */
  private List<String> ups() {
    return wanted
        .bridge()
        .map(bridge -> List.of(wanted.device().text(), bridge.text()))
        .orElse(List.of(wanted.device().text()));
  }

  /** The bridge, if it does not exist yet. */
  private List<String> made() {
    return wanted.bridge().stream()
        .map(InterfaceName::text)
        .filter(name -> facts.link(name).isEmpty())
        .toList();
  }

  /** Whether the interface may be carrying traffic now. */
  private boolean isInUse(Link device) {
    return !device.addresses().isEmpty()
        || device.master().isPresent()
        || facts.link(wanted.carrier().text()).filter(l -> !l.addresses().isEmpty()).isPresent();
  }
}

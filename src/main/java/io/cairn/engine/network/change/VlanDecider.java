package io.cairn.engine.network.change;

import io.cairn.contract.step.Effect;
import java.util.List;
import java.util.Optional;

/** The comparison of a declared VLAN with the state of one node. */
public record VlanDecider(DesiredNetwork wanted, NetworkFacts facts, NetworkRefusals refusals) {
  /** The VLAN interface; a new one has the MAC address of its parent. */
  public Link vlan() {
    String name = wanted.device().text();
    String address = facts.link(wanted.nic().text()).map(Link::hardwareAddress).orElse("");
    return facts.link(name).orElse(Link.absent(name, "vlan", address));
  }

  public Decision decide(Optional<Configuration> config) {
    Optional<Link> parent = facts.link(wanted.nic().text());
    if (parent.isEmpty()) {
      return new Decision.Refuse(refusals.missing(facts, wanted.nic().text()));
    }
    Link vlan = vlan();
    if (vlan.exists()
        && !(vlan.kind().equals("vlan") && vlan.lower().equals(parent.map(Link::name)))) {
      return new Decision.Refuse(
          refusals.link(vlan.name() + " exists, and is not a VLAN on " + wanted.nic()));
    }
    if (vlan.exists() && config.filter(c -> !facts.isForeign(vlan, c)).isEmpty()) {
      return new Decision.Fits();
    }
    return refusals
        .unmanaged(config, facts, List.of(wanted.nic().text()))
        .or(() -> obstacle(config.orElseThrow(), parent.get()).map(refusals::link))
        .<Decision>map(Decision.Refuse::new)
        .orElseGet(() -> change(config.orElseThrow(), parent.get()));
  }

  private Optional<String> obstacle(Configuration config, Link parent) {
    String name = parent.name();
    if (facts.isForeign(vlan(), config)) {
      return Optional.of(wanted.device() + " is configured outside Cairn, and does not exist");
    }
    if (config.links().isShared(parent)) {
      return Optional.of("the configuration of " + name + " also matches other interfaces");
    }
    Optional<Link> master = parent.master().flatMap(facts::link);
    if (master.filter(link -> link.isBond() || wanted.owns(link.name())).isPresent()) {
      return Optional.of(name + " is a port of " + master.get().name());
    }
    Optional<String> file = config.links().foreignFile(parent);
    if (file.isPresent()) {
      return Optional.of(
              "%s has MTU %d, and is configured in %s".formatted(name, parent.mtu(), file.get()))
          .filter(_ -> wanted.mtu().orElse(0) > parent.mtu());
    }
    // systemd-networkd would remove both once a file matches the interface
    return Optional.of(name + " has an address or a bridge that is in no configuration file")
        .filter(_ -> master.isPresent() || !parent.addresses().isEmpty())
        .filter(_ -> !config.names(name));
  }

  private Decision change(Configuration config, Link parent) {
    Link vlan = vlan();
    LinkFiles files = config.links();
    Configuration after = files.withVlan(wanted, vlan, parent);
    List<Adjustment> mtu =
        Adjustment.mtu(parent, wanted.nicMtu())
            .filter(_ -> files.foreignFile(parent).isEmpty())
            .stream()
            .toList();
    if (vlan.exists() && mtu.isEmpty()) {
      return new Decision.Persist(after);
    }
    List<String> up = vlan.exists() ? List.of() : files.up(List.of(parent), vlan);
    boolean isInUse =
        !parent.addresses().isEmpty()
            || parent.master().isPresent()
            || facts.isBelowAnother(parent.name());
    return new Decision.Change(
        wanted,
        after,
        List.of(),
        up,
        vlan.exists() ? List.of() : List.of(vlan.name()),
        mtu,
        isInUse && (!mtu.isEmpty() || up.contains(parent.name())) ? Effect.DISRUPTIVE : Effect.SAFE,
        vlan.exists()
            ? parent.name() + " has MTU " + parent.mtu()
            : vlan.name() + " is a new VLAN");
  }
}

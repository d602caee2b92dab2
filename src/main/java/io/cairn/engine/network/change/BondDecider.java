package io.cairn.engine.network.change;

import io.cairn.contract.step.Effect;
import io.cairn.diagnostic.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The comparison of a declared bond with the state of one node. */
public record BondDecider(DesiredNetwork wanted, NetworkFacts facts, NetworkRefusals refusals) {
  private static final int ETHERNET_MTU = 1500;

  /** The member whose address moves to the bond. An untagged address cannot move into a VLAN. */
  static Optional<Link> source(DesiredNetwork wanted, NetworkFacts facts) {
    return wanted.members().stream()
        .filter(_ -> wanted.vlan().isEmpty())
        .flatMap(name -> facts.link(name).stream())
        .filter(member -> !member.addresses().isEmpty())
        .findFirst();
  }

  /**
   * The bond. A new one takes the MAC address of a member, as a bridge does (see {@link
   * io.cairn.engine.network.netplan.NetplanText}), so that switches and DHCP servers see no change.
   */
  public Link bond() {
    Link first = source(wanted, facts).orElse(members().getFirst());
    return facts
        .link(wanted.nic().text())
        .orElse(Link.absent(wanted.nic().text(), "bond", first.hardwareAddress()));
  }

  private List<Link> members() {
    return wanted.members().stream()
        .map(name -> facts.link(name).orElse(Link.absent(name, "", "")))
        .toList();
  }

  /** The members that exist, and are not in the bond. */
  private List<Link> joining() {
    return members().stream()
        .filter(Link::exists)
        .filter(member -> !member.master().equals(Optional.of(wanted.nic().text())))
        .toList();
  }

  public Decision decide(Optional<Configuration> config) {
    Link bond = bond();
    Optional<Finding> obstacle = bond.exists() ? difference(bond) : missing();
    if (obstacle.isPresent()) {
      return new Decision.Refuse(obstacle.get());
    }
    boolean isForeign = config.map(c -> facts.isForeign(bond, c)).orElse(true);
    if (isForeign && bond.exists() && joining().isEmpty()) {
      return new Decision.Fits();
    }
    Optional<Finding> refusal =
        refusals
            .unmanaged(config, facts, wanted.members())
            .or(
                () ->
                    Optional.of(
                            refusals.link(
                                bond.name()
                                    + " is configured outside Cairn, and lacks a declared member"))
                        .filter(_ -> isForeign))
            .or(
                () ->
                    joining().stream()
                        .flatMap(member -> busy(member, config.orElseThrow().links()).stream())
                        .findFirst()
                        .map(refusals::link));
    return refusal
        .<Decision>map(Decision.Refuse::new)
        .orElseGet(() -> change(config.orElseThrow(), bond));
  }

  /** A new bond needs all its members, so that a misspelt name does not pass as a failed NIC. */
  private Optional<Finding> missing() {
    return members().stream()
        .filter(member -> !member.exists())
        .findFirst()
        .map(member -> refusals.missing(facts, member.name()));
  }

  /** The kernel changes the mode only of a bond that is down and has no members. */
  private Optional<Finding> difference(Link bond) {
    if (!bond.isBond()) {
      return Optional.of(refusals.link(bond.name() + " exists, and is not a bond"));
    }
    if (!bond.bonding().mode().equals(wanted.bond().orElseThrow().mode().word())) {
      return Optional.of(refusals.mode(bond));
    }
    return facts.ports(bond.name()).stream()
        .filter(port -> !wanted.members().contains(port.name()))
        .findFirst()
        .map(refusals::member);
  }

  /** The reason why the NIC cannot join the bond, if any. */
  private Optional<String> busy(Link member, LinkFiles files) {
    String name = member.name();
    if (member.master().isPresent()) {
      return Optional.of(name + " is a port of " + member.master().get());
    }
    if (facts.isBelowAnother(name)) {
      return Optional.of("another interface is stacked on " + name);
    }
    if (files.isShared(member)) {
      return Optional.of("the configuration of " + name + " also matches other interfaces");
    }
    if (!bond().exists() && source(wanted, facts).equals(Optional.of(member))) {
      return Optional.of(name + " has MTU " + member.mtu() + ", and the network has no 'mtu'")
          .filter(_ -> member.mtu() != ETHERNET_MTU && wanted.mtu().isEmpty());
    }
    if (!member.addresses().isEmpty()) {
      return Optional.of(name + " has the address " + member.addresses().getFirst());
    }
    return Optional.of(
            name
                + " is configured in "
                + files.foreignFile(member).orElse("a file of another network"))
        .filter(_ -> files.isInUse(member));
  }

  private Decision change(Configuration config, Link bond) {
    Configuration after = config.links().withBond(wanted, bond, members());
    if (!bond.exists()) {
      return new Decision.Change(
          wanted,
          after,
          List.of(),
          config.links().up(members(), bond),
          List.of(bond.name()),
          List.of(),
          source(wanted, facts).isPresent() ? Effect.DISRUPTIVE : Effect.SAFE,
          bond.name() + " is a new bond");
    }
    Optional<Adjustment> mtu = Adjustment.mtu(bond, wanted.nicMtu());
    List<Adjustment> adjustments =
        Stream.concat(
                mtu.stream(),
                joining().stream().map(member -> Adjustment.join(member.name(), bond.name())))
            .toList();
    if (adjustments.isEmpty()) {
      return new Decision.Persist(after);
    }
    return new Decision.Change(
        wanted,
        after,
        List.of(),
        List.of(),
        List.of(),
        adjustments,
        mtu.isPresent() ? Effect.DISRUPTIVE : Effect.SAFE,
        bond.name() + (mtu.isPresent() ? " has MTU " + bond.mtu() : " lacks a member"));
  }
}

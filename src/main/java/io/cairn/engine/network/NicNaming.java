package io.cairn.engine.network;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.engine.network.change.NetworkRefusals;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/**
 * The name of an instance's NIC in a secondary network. The kernel and udev name a NIC by its order
 * or its PCI slot, which the cloud does not keep. So the NIC is found by its port's MAC address,
 * and a link file (systemd.link(5)) gives it the name in the cluster file.
 */
record NicNaming(NodeName node, DesiredNetwork wanted, String mac) {
  /** One for each network of the node that has such a NIC. */
  static List<NicNaming> of(Cluster cluster, NodeName node) {
    return cluster.node(node).machine().stream()
        .flatMap(
            instance ->
                DesiredNetwork.of(cluster, node).stream()
                    .flatMap(
                        wanted ->
                            instance.nicIn(cluster.network(wanted.network()).subnet()).stream()
                                .map(nic -> new NicNaming(node, wanted, nic.mac()))))
        .toList();
  }

  /** The first matching file applies, so this one sorts before netplan's 10-netplan-*.link. */
  ManagedFile file() {
    // a bridge has the MAC address of its port too, but no permanent one
    return ManagedFile.whole(
        "/etc/systemd/network/05-cairn-" + mac.replace(":", "") + ".link",
        "[Match]\nPermanentMACAddress=%s\n\n[Link]\nName=%s\n".formatted(mac, name()));
  }

  private String name() {
    return wanted.nic().text();
  }

  private Optional<Link> nic(NetworkFacts facts) {
    return facts.links().stream()
        .filter(link -> link.kind().isEmpty() && link.permanentAddress().equals(mac))
        .findFirst();
  }

  private Optional<Link> misnamed(NetworkFacts facts) {
    return nic(facts).filter(link -> !link.name().equals(name()));
  }

  /** The finding that the NIC is missing, or cannot get its name. */
  Optional<Finding> refusal(NetworkFacts facts) {
    NetworkRefusals refusals = new NetworkRefusals(node, wanted);
    if (nic(facts).isEmpty()) {
      return Optional.of(refusals.portMissing(mac));
    }
    return misnamed(facts)
        .flatMap(link -> obstacle(link, facts).map(why -> refusals.portName(link, why)));
  }

  private Optional<String> obstacle(Link link, NetworkFacts facts) {
    if (facts.link(name()).isPresent()) {
      return Optional.of("another interface is called " + name());
    }
    boolean isInUse =
        !link.addresses().isEmpty()
            || link.master().isPresent()
            || facts.isBelowAnother(link.name());
    return isInUse ? Optional.of("it is in use") : Optional.empty();
  }

  /** The facts as they will be once the NIC has its name. */
  NetworkFacts after(NetworkFacts facts) {
    return misnamed(facts).map(link -> facts.withName(link, name())).orElse(facts);
  }

  /** Provided by the step, if there is one. */
  Condition named() {
    return Condition.nicNamed(name(), node);
  }

  /** The step that names the NIC now and at every boot; empty if both are done. */
  Optional<Step> step(NetworkFacts facts, NodeFacts surveyed) {
    Optional<String> old = misnamed(facts).map(Link::name);
    if (old.isEmpty() && file().isIn(surveyed)) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.node("network", "name-" + name(), node)
            .says(
                "Name the NIC with the MAC address %s %s".formatted(mac, name()),
                "the cloud does not keep the order of an instance's NICs")
            .guard(hasMac(old.orElse(name())))
            .runs(Command.put(file()), Command.exec("udevadm", "control", "--reload"));
    old.ifPresent(
        now ->
            step.guard(isUnused(now))
                .runs(
                    Command.exec("ip", "link", "set", "dev", now, "down"),
                    Command.exec("ip", "link", "set", "dev", now, "name", name())));
    return Optional.of(step.check(hasMac(name())).provides(named()).build());
  }

  private Guard hasMac(String nic) {
    return Guard.that(
        nic + " has the MAC address " + mac,
        "[ \"$(cat %s)\" = %s ]"
            .formatted(Shell.quote("/sys/class/net/" + nic + "/address"), Shell.quote(mac)));
  }

  private static Guard isUnused(String nic) {
    return Guard.that(
        nic + " has no address, and is not a port",
        "[ -z \"$(ip -oneline address show dev %s scope global)\" ] && [ ! -e %s ]"
            .formatted(Shell.quote(nic), Shell.quote("/sys/class/net/" + nic + "/master")));
  }
}

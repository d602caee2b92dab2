package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftNetwork;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.InterfaceName;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The checks of {@code bond} and {@code vlan}. Each reports the first node that it fails on. */
record BondAndVlanChecks(Draft draft, Problems problems) {
  void run() {
    for (String name : draft.networks().keySet()) {
      onFirstNode(node -> member(name, node));
      onFirstNode(node -> twice(name, node));
      onFirstNode(node -> linkName(network(name), node));
      onFirstNode(node -> mtu(name, node));
    }
  }

  private void onFirstNode(Function<String, Optional<Problem>> check) {
    draft.nodes().keySet().stream()
        .flatMap(node -> check.apply(node).stream())
        .findFirst()
        .ifPresent(problems::add);
  }

  private DraftNetwork network(String name) {
    return new DraftNetwork(draft.network(name));
  }

  private Optional<Problem> member(String name, String node) {
    return network(name).members(node).stream()
        .flatMap(
            member ->
                draft.networks().keySet().stream()
                    .filter(
                        other ->
                            uses(other, name, node)
                                .anyMatch(word -> word.text().equals(member.text())))
                    .map(
                        other ->
                            problems
                                .at(ProblemCode.BOND_MEMBER_IN_USE, member.at())
                                .saw(
                                    "'%s', which '%s' also names on %s"
                                        .formatted(member.text(), other, node),
                                    "a NIC that only this bond uses")
                                .because(
                                    "A member carries only the bond's traffic. 'interface' is the name of the bond, as in bond0.")))
        .findFirst();
  }

  /** The interfaces that a network names, except as members of the bond of {@code bonded}. */
  private Stream<Value.Word> uses(String name, String bonded, String node) {
    DraftNetwork network = network(name);
    return Stream.of(
            network.nic(node).stream(),
            network.fields().word("bridge").filter(_ -> network.isOn(node)).stream(),
            network.members(node).stream().filter(_ -> !network.sharesNic(network(bonded), node)))
        .flatMap(words -> words);
  }

  private Optional<Problem> twice(String name, String node) {
    DraftNetwork network = network(name);
    return draft.networks().keySet().stream()
        .takeWhile(other -> !other.equals(name))
        .filter(other -> network.sharesNic(network(other), node))
        .filter(
            other -> !network.members(node).isEmpty() && !network(other).members(node).isEmpty())
        .findFirst()
        .map(
            other ->
                problems
                    .at(ProblemCode.BOND_TWICE, network.fields().spot("bond"))
                    .saw(
                        "'bond' in both '%s' and '%s' for one interface of %s"
                            .formatted(other, name, node),
                        "")
                    .correct(
                        "leave 'bond' out of '"
                            + name
                            + "', or give its bond another name in 'interface'"));
  }

  private Optional<Problem> linkName(DraftNetwork network, String node) {
    boolean isCreated = network.vlan().isPresent() || !network.members(node).isEmpty();
    return network
        .nic(node)
        .filter(_ -> isCreated)
        .flatMap(
            nic ->
                network
                    .link(node)
                    .filter(link -> nic.text().contains(".") || !InterfaceName.isValid(link))
                    .map(
                        link ->
                            problems
                                .at(ProblemCode.LINK_NAME, nic.at())
                                .saw(
                                    "'" + link + "'",
                                    "at most 15 characters, with a dot only before the VLAN ID")
                                .because(
                                    "The kernel limits the length, and ifupdown reads a dot as the start of a VLAN ID.")
                                .correct(
                                    "name the plain NIC, or create the VLAN yourself with a short name, and name that in 'interface' without 'vlan'")));
  }

  /** A NIC gets the largest MTU of its VLANs, which its untagged frames and other VLANs inherit. */
  private Optional<Problem> mtu(String name, String node) {
    DraftNetwork network = network(name);
    if (network.fields().broken().contains("mtu")) {
      return Optional.empty();
    }
    return draft.networks().keySet().stream()
        .filter(
            other ->
                network.sharesNic(network(other), node) && conflicts(network, network(other), node))
        .findFirst()
        .map(
            other ->
                problems
                    .at(ProblemCode.VLAN_MTU, network.fields().spot("mtu"))
                    .saw(
                        "%s for '%s', and %d for '%s'"
                            .formatted(
                                mtu(network).map(bytes -> "MTU " + bytes).orElse("no 'mtu'"),
                                name,
                                mtu(network(other)).orElseThrow(),
                                other),
                        "'mtu' in all networks of a NIC, and the largest in the untagged one")
                    .because("A VLAN inherits the MTU of its NIC, and cannot exceed it."));
  }

  private static boolean conflicts(DraftNetwork network, DraftNetwork other, String node) {
    boolean areApart =
        network.link(node).isPresent()
            && other.link(node).isPresent()
            && !network.link(node).equals(other.link(node));
    return areApart
        && mtu(other)
            .filter(
                theirs ->
                    mtu(network).map(own -> network.vlan().isEmpty() && own < theirs).orElse(true))
            .isPresent();
  }

  private static Optional<Integer> mtu(DraftNetwork network) {
    return network.fields().word("mtu").map(word -> Integer.valueOf(word.text()));
  }
}

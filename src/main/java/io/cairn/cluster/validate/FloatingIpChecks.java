package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftAddress;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.RouteGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.Subnet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of floating IPs that do not stay in one network. */
record FloatingIpChecks(Draft draft, DraftStack stack, Problems problems) {
  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.ADDRESS) {
                sites(name, new DraftAddress(layer));
                if (layer.omits(RouteGrammar.ROUTE)) {
                  withoutRoute(layer);
                } else {
                  route(name, layer);
                }
              }
            });
  }

  private void sites(String name, DraftAddress address) {
    for (String key : DraftAddress.KEYS) {
      address.entries(key).ifPresent(entries -> nodes(name, key, entries));
    }
    if (address.sites().size() > 1) {
      tiedToNetwork(name)
          .or(() -> tiedToAddress(name))
          .ifPresent(
              why ->
                  problems.add(
                      problems
                          .at(ProblemCode.ADDRESS_BY_SITE, address.layer().spot("address"))
                          .saw(
                              "'" + name + "' differs between its nodes",
                              "one network and one address")
                          .because(why)));
    }
  }

  private void nodes(String name, String key, Value.Fields entries) {
    Set<String> named = entries.byKey().keySet();
    stack
        .nodesOf(name)
        .filter(_ -> entries.broken().isEmpty() && draft.nodeNames().containsAll(named))
        .filter(nodes -> !named.equals(Set.copyOf(nodes)))
        .ifPresent(
            nodes ->
                problems.add(
                    problems
                        .at(ProblemCode.ADDRESS_NODES, entries.at())
                        .saw(
                            "'%s' for %s".formatted(key, String.join(", ", named)),
                            "an entry for each of " + String.join(", ", nodes))));
  }

  private void withoutRoute(Value.Fields layer) {
    Stream.of("packages", "files")
        .filter(key -> !layer.omits(key))
        .forEach(
            key ->
                problems.add(
                    problems
                        .at(ProblemCode.ROUTE_MISSING, layer.spot(key))
                        .saw("'" + key + "' without 'route'", "")
                        .correct("add 'route', or move '" + key + "' to the service")));
  }

  private void route(String name, Value.Fields layer) {
    tiedToNetwork(name)
        .ifPresent(
            why ->
                problems.add(
                    problems
                        .at(ProblemCode.ROUTE_REFUSED, layer.spot(RouteGrammar.ROUTE))
                        .saw("'route' in '" + name + "'", "")
                        .because(why)));
    Stream.of("run", "check")
        .flatMap(key -> layer.fields(RouteGrammar.ROUTE).flatMap(route -> route.word(key)).stream())
        .filter(command -> command.text().isBlank())
        .forEach(
            command ->
                problems.add(
                    problems
                        .at(ProblemCode.ROUTE_MISSING, command.at())
                        .saw("an empty text", "a command")));
    if (layer.omits("network")) {
      new DraftAddress(layer).sites().forEach(site -> site.word("address").ifPresent(this::routed));
    }
  }

  /** On {@code lo}, a shorter prefix would make the whole IPv4 subnet local (fib_add_ifaddr). */
  private void routed(Value.Word word) {
    Subnet own = Subnet.parse(word.text()).orElseThrow();
    HostAddressRules.never(own.address())
        .ifPresent(why -> new HostAddressRules(problems).unusable(why, word));
    Optional<String> network = draft.networkWith(own.address());
    if (network.isPresent() || own.prefix() != own.address().bits()) {
      problems.add(
          problems
              .at(ProblemCode.ROUTE_NETWORK, word.at())
              .saw(
                  "'" + own.shortText() + "' without 'network'",
                  "a single address outside the declared networks")
              .correct(network.map(name -> "network: " + name).orElse(own.address().shortText())));
    }
  }

  /** The reason why the floating IP can only move within one network. */
  private Optional<String> tiedToNetwork(String name) {
    if (!draft.file().omits("provider")) {
      return Optional.of("With a 'provider', a floating IP is a port in one of its networks.");
    }
    if (draft.file().word("adopt").filter(word -> FieldValues.isTrue(word.text())).isPresent()) {
      return Optional.of("A hand-over keeps the floating IP as it is. Change it afterwards.");
    }
    String resource = stack.replicas().get(name);
    boolean follows = resource != null && !DrbdGrammar.isShared(draft.layer(resource));
    return follows || stack.nodesOf(name).isEmpty()
        ? Optional.empty()
        : Optional.of("It does not follow a DRBD resource with one primary.");
  }

  /** Exports and Compose applications have one configuration, with the address, for all nodes. */
  private Optional<String> tiedToAddress(String name) {
    Set<String> above = new HashSet<>(Set.of(name));
    for (String upper : stack.bottomUp()) {
      Value.Fields layer = draft.layer(upper);
      if (Draft.over(layer).stream().anyMatch(over -> above.contains(over.text()))) {
        above.add(upper);
        if (Draft.type(layer).offers() == ProvidedKind.SERVICE && layer.omits("unit")) {
          return Optional.of(
              "'"
                  + upper
                  + "' is over it, and an export or a Compose application is bound to one address.");
        }
      }
    }
    return Optional.empty();
  }
}

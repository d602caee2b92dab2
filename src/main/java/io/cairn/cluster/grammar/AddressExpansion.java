package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.diagnostic.ProblemCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The floating IP that the {@code address} of a service or an export stands for. */
record AddressExpansion(Draft draft, DraftStack stack, Problems problems) {
  /** The expansions, by workload. */
  static Map<String, KeyExpansion> all(Draft draft, Problems problems) {
    List<String> names =
        draft.layers().keySet().stream()
            .filter(name -> !draft.layer(name).omits(ShortFormGrammar.ADDRESS))
            .filter(name -> Draft.type(draft.layer(name)).offers() == ProvidedKind.SERVICE)
            .toList();
    if (names.isEmpty()) {
      return Map.of();
    }
    AddressExpansion expansion = new AddressExpansion(draft, DraftStack.of(draft), problems);
    return names.stream().collect(Collectors.toMap(name -> name, expansion::expand));
  }

  private KeyExpansion expand(String name) {
    Fields workload = draft.layer(name);
    String implied = ImpliedLayer.ADDRESS.of(name);
    Optional<String> network = workload.word(ShortFormGrammar.ADDRESS).flatMap(this::network);
    if (network.isEmpty()) {
      return new KeyExpansion.Failed(List.of(implied));
    }
    SourceSpan at = workload.spot(ShortFormGrammar.ADDRESS);
    Optional<String> storage = movingStorage(name).or(() -> composeStorage(name));
    Fields address =
        ImpliedKeys.of("vip", at)
            .with("over", storage.orElse(name))
            .with("network", network.get())
            .copying(workload, ShortFormGrammar.ADDRESS)
            .fields();
    Stream<Word> others =
        Draft.over(workload).stream().filter(over -> !over.text().equals(implied));
    return new KeyExpansion.Added(
        new LinkedHashMap<>(Map.of(implied, address)),
        storage.isEmpty()
            ? List.of()
            : Stream.concat(others, Stream.of(new Word(at, implied))).toList());
  }

  /**
   * The layer that the address follows; empty if no storage moves, so that it follows the service.
   */
  private Optional<String> movingStorage(String name) {
    return Optional.ofNullable(stack.replicas().get(name))
        .filter(resource -> !DrbdGrammar.isShared(draft.layer(resource)))
        .map(resource -> fileSystem(name).orElse(resource));
  }

  /** A Compose application binds its ports to the address, which must therefore start first. */
  private Optional<String> composeStorage(String name) {
    return fileSystem(name)
        .filter(_ -> Draft.type(draft.layer(name)).equals(ComposeGrammar.COMPOSE));
  }

  private Optional<String> fileSystem(String name) {
    return DraftStack.lower(draft, name).stream()
        .filter(lower -> Draft.type(draft.layer(lower)).offers() == ProvidedKind.FILE_SYSTEM)
        .findFirst();
  }

  private Optional<String> network(Word address) {
    Optional<String> network = Draft.address(address).flatMap(draft::networkWith);
    List<String> subnets =
        draft.networkNames().stream()
            .flatMap(name -> draft.subnet(name).map(subnet -> name + " (" + subnet + ")").stream())
            .toList();
    if (network.isEmpty()
        && draft.knows("networks")
        && subnets.size() == draft.networkNames().size()) {
      problems.add(
          problems
              .at(ProblemCode.NO_NETWORK, address.at())
              .saw(
                  Problems.quote(address.text()),
                  subnets.isEmpty()
                      ? "an address in a declared network"
                      : "an address in one of the networks: " + Problems.names(subnets))
              .correct("correct the address, or add the clients' network to 'networks'"));
    }
    return network;
  }
}

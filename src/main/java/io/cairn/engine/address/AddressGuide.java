package io.cairn.engine.address;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.Vip;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record AddressGuide(Vip layer) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of("A floating IP uses no disk space.");
  }

  @Override
  public List<String> failure() {
    return List.of(
        "If another host answers for the address, neither the floating IP nor the layers above it start; `cairn status` reports that.");
  }

  @Override
  public List<Use> looking() {
    return layer
        .sites()
        .addresses()
        .map(
            each ->
                new Use(
                    "ip address show to " + each.address().shortText(),
                    "shows whether this node has the address"))
        .toList();
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(KeptName.WITHOUT_DATA);
  }
}

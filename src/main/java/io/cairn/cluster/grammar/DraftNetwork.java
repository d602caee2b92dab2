package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import java.util.List;
import java.util.Optional;

/** The nodes of a draft's network, and their NICs. */
public record DraftNetwork(Value.Fields fields) {
  /** The entries of {@code interface}, if it is given by node. */
  public Optional<Value.Fields> byNode() {
    return fields
        .value("interface")
        .filter(Value.Fields.class::isInstance)
        .map(Value.Fields.class::cast);
  }

  /** Whether the file names the network's nodes, in {@code nodes} or in {@code interface}. */
  public boolean namesNodes() {
    return fields.words("nodes").isPresent() || byNode().isPresent();
  }

  /** Whether the node has the network; true if an error leaves that unknown. */
  public boolean isOn(String node) {
    if (fields.omits("nodes")) {
      return byNode().filter(nics -> nics.omits(node)).isEmpty();
    }
    return fields.words("nodes").isEmpty() || FieldValues.texts(fields, "nodes").contains(node);
  }

  /** The node's NIC; empty if it does not have the network, or the entry is invalid. */
  public Optional<Value.Word> nic(String node) {
    return fields
        .value("interface")
        .filter(_ -> isOn(node))
        .map(value -> Draft.words(value, node))
        .orElse(List.of())
        .stream()
        .findFirst();
  }
}

package io.cairn.engine.luks;

import io.cairn.contract.Context;
import io.cairn.contract.step.DeviceIdentity;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Below;
import io.cairn.graph.Luks;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An encrypted layer on a node that has answered. */
record LuksView(Luks layer, NodeName node, LuksFacts facts, Context context) {
  static Optional<LuksView> of(Luks layer, NodeName node, Context context) {
    return LuksFacts.of(layer, node, context)
        .map(facts -> new LuksView(layer, node, facts, context));
  }

  static List<LuksView> all(Luks layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .flatMap(node -> of(layer, node, context).stream())
        .toList();
  }

  LuksScript script() {
    return LuksScript.of(layer, node, context);
  }

  Step.Builder step(String verb) {
    return Step.layer(layer.name(), verb, node);
  }

  /** Whether the layer is over DRBD. */
  boolean moves() {
    return !Units.startsAtBoot(layer, context.cluster());
  }

  boolean isWanted() {
    return context.activeOn(layer).contains(node);
  }

  /** The ID of the layer's key, if any node has one. */
  Optional<String> layerKeyId() {
    return all(layer, context).stream().flatMap(view -> view.facts().keyId().stream()).findFirst();
  }

  /** Whether the layers above exist unseen, and would be taken for missing. */
  boolean hidesData() {
    return facts.header() == LuksFacts.Header.LUKS
        && !facts.isMapped()
        && !(moves() && facts.hasKey());
  }

  /** The unlock method, as the sealed file records it. */
  String method() {
    return switch (layer.unlock()) {
      case Luks.KeyFile _ -> "key-file";
      case Luks.Tpm _ -> "tpm";
      case Luks.TangAt(var url) -> "tang " + url;
      case Luks.TangOnNode _ -> "tang " + keyServer().orElseThrow().url();
    };
  }

  Optional<TangServer> keyServer() {
    return layer.keyServer(context.cluster()).map(server -> new TangServer(server, context));
  }

  /** Why the sealed key may not work at the next boot. */
  Optional<String> sealDoubt() {
    if (facts.isTyped()) {
      return Optional.of("the node was unlocked with the recovery passphrase");
    }
    if (facts.isRefused()) {
      return Optional.of("the last trial to unseal the key has failed");
    }
    return keyServer()
        .filter(server -> facts.isSealedBy(method()) && server.lacks(facts.tangKey()))
        .map(server -> "Tang on " + server.node() + " has other keys now");
  }

  Optional<String> whySeal() {
    return facts.isSealedBy(method())
        ? sealDoubt()
        : Optional.of(
            facts.isSealed() ? "the unlock method has changed" : "the node has no stored key");
  }

  /** The guards that the backing device is the declared one. */
  List<Guard> identity() {
    DevicePath backing = script().backing();
    List<Guard> guards = new ArrayList<>();
    guards.add(
        Guard.that(backing + " is a block device", "[ -b " + Shell.quote(backing.text()) + " ]"));
    if (context.cluster().below(layer, node) instanceof Below.OnLayer(var lower)) {
      guards.addAll(DeviceIdentity.guards(context.cluster().layer(lower), backing));
    }
    guards.add(Guard.isClosed(backing));
    return guards;
  }
}

package io.cairn.engine.luks;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One node's reply about an encrypted layer: the lines of {@code report} in state.sh. */
record LuksFacts(Map<String, String> values) {
  LuksFacts {
    values = Map.copyOf(values);
  }

  /** The content of the backing device. */
  enum Header {
    ABSENT,
    UNREADABLE,
    BLANK,
    FOREIGN,
    UNFINISHED,
    LUKS
  }

  private static String probeName(Luks layer) {
    return "luks:" + layer.name();
  }

  static Probe probe(Luks layer, NodeName node, Cluster cluster) {
    String device =
        cluster.below(layer, node) instanceof Below.OnLayer(var lower)
                && cluster.layer(lower) instanceof Drbd
            ? "$(drbdadm sh-dev " + lower + " 2> /dev/null || true)"
            : Probe.wordBelow(layer, node, cluster);
    return new Probe(
        probeName(layer),
        """
        layer=%s device=%s
        %sreport
        unit %s; echo "boot $enabled"
        unit %s; echo "unit $active\""""
            .formatted(
                layer.name(),
                device,
                LuksScript.STATE,
                LuksUnits.key(layer),
                LuksUnits.mapping(layer)),
        List.of(LuksUnits.key(layer), LuksUnits.mapping(layer)));
  }

  /** Empty unless the node has answered in full. */
  static Optional<LuksFacts> of(Luks layer, NodeName node, Context context) {
    return context
        .facts(node)
        .flatMap(facts -> facts.reply(probeName(layer)))
        .filter(Reply::ok)
        .map(reply -> parse(reply.out()))
        .filter(facts -> facts.value("mapping").isPresent());
  }

  private static LuksFacts parse(String text) {
    return new LuksFacts(
        text.lines()
            .map(line -> line.split(" ", 2))
            .filter(words -> words.length == 2)
            .collect(Collectors.toMap(words -> words[0], words -> words[1], (first, _) -> first)));
  }

  private Optional<String> value(String name) {
    return Optional.ofNullable(values.get(name));
  }

  private boolean says(String name, String value) {
    return value.equals(values.get(name));
  }

  Header header() {
    String word = value("content").orElse("").replaceFirst(" .*", "");
    return Stream.of(Header.values())
        .filter(each -> each.name().equalsIgnoreCase(word))
        .findFirst()
        .orElse(Header.UNREADABLE);
  }

  /** The kind of foreign content, or the key ID in one of Cairn's headers. */
  String detail() {
    return value("content").orElse("").replaceFirst("\\S+ ?", "");
  }

  /** The ID of the key that opens the device. */
  Optional<String> headerId() {
    return header() == Header.LUKS || header() == Header.UNFINISHED
        ? Optional.of(detail())
        : Optional.empty();
  }

  /** The ID of the node's key, whether sealed or only in memory. */
  Optional<String> keyId() {
    return value("sealed").or(() -> value("key"));
  }

  boolean isSealed() {
    return value("sealed").isPresent();
  }

  boolean isSealedBy(String method) {
    return says("method", method);
  }

  String tangKey() {
    return value("tang-key").orElse("");
  }

  boolean hasKey() {
    return value("key").isPresent();
  }

  boolean waitsForKey() {
    return isSealed() && !hasKey();
  }

  /** Whether the key was typed, and the node has not unsealed it since. */
  boolean isTyped() {
    return says("typed", "yes");
  }

  /** Whether the last trial to unseal the key has failed. */
  boolean isRefused() {
    return says("refused", "yes");
  }

  boolean hasTpm() {
    return says("tpm", "yes");
  }

  boolean isMapped() {
    return !says("mapping", "none");
  }

  /** Whether the mapping has outlived the disk that it was opened on. */
  boolean isStale() {
    return says("mapping", "elsewhere") || (isMapped() && header() == Header.BLANK);
  }

  boolean isEnabled() {
    return says("boot", "enabled");
  }

  boolean isStarted() {
    return says("unit", "active");
  }
}

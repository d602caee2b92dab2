package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The grammar of the luks type. */
final class LuksGrammar {
  static final LayerType LUKS =
      new LayerType(
          "luks",
          ProvidedKind.ENCRYPTED,
          List.of(
              ProvidedKind.DISK,
              ProvidedKind.PARTITION,
              ProvidedKind.ARRAY,
              ProvidedKind.VOLUME,
              ProvidedKind.REPLICA),
          "LUKS needs a fully allocated block device.",
          Form.of(
              LayerGrammar.typeKey("luks"),
              LayerGrammar.over(
                  "The block device: a disk, partition, array, logical volume or DRBD resource.",
                  "/dev/disk/by-id/virtio-store1"),
              LayerGrammar.nodes(),
              Key.optional(
                  "unlock",
                  Shape.Choice.of("key-file", "tpm", "tang"),
                  "key-file",
                  "Where a node gets the key at boot: from a file on its system disk, from its TPM, or with the help of a Tang server.",
                  "tpm"),
              Key.optional(
                  "tang",
                  new Shape.Text(TextRule.TANG),
                  "the witness",
                  "For `unlock: tang`: the node on which Cairn sets Tang up, or the URL of your own server.",
                  "http://tang.example.com"),
              BackupGrammar.ofLayer()),
          new LayerPage(
              "Encrypted device",
              "A LUKS2 device, below or above DRBD, that its nodes unlock at boot.",
              List.of(
                  "Generates the key on a node, and seals it on all nodes before it encrypts anything.",
                  "Keeps the key in each node's memory, so that a failover needs no key server.",
                  "Grows with the device below."),
              List.of(
                  "A device that is not blank.",
                  "Shrinking, and snapshots of the volumes below it."),
              """
          crypt: { type: luks, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], unlock: tpm }
          r0:    { type: drbd, over: crypt, prefer: node1 }
          data:  { type: ext4, over: r0, mount: /srv/data }
          """),
          (name, over, layer) -> new Luks(name, over, FieldValues.nodes(layer), unlock(layer)));

  private LuksGrammar() {}

  private static Luks.Unlock unlock(Value.Fields layer) {
    Optional<String> tang = layer.word("tang").map(Value.Word::text);
    return switch (layer.word("unlock").map(Value.Word::text).orElse("")) {
      case "tpm" -> new Luks.Tpm();
      case "tang" ->
          tang.filter(text -> text.contains("://"))
              .<Luks.Unlock>map(url -> new Luks.TangAt(url.replaceFirst("/+$", "")))
              .orElseGet(() -> new Luks.TangOnNode(tang.map(NodeName::new)));
      default -> new Luks.KeyFile();
    };
  }
}

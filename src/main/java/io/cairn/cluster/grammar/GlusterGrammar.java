package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/** The grammar of the GlusterFS type. */
public final class GlusterGrammar {
  /**
   * The suffix of the implicit volume layer's name. That layer has its own nodes: those with
   * bricks.
   */
  public static final String VOLUME = "-volume";

  public static final LayerType GLUSTER =
      new LayerType(
          "gluster",
          ProvidedKind.SHARED,
          List.of(ProvidedKind.FILE_SYSTEM),
          "Bricks are directories in file systems.",
          Form.of(
                  LayerGrammar.typeKey("gluster"),
                  LayerGrammar.over(
                      "The file systems that hold the bricks, one per node.", "brick"),
                  Key.required(
                      "replica",
                      new Shape.Count(1, 3),
                      "The replica count. Consecutive nodes in the file form a replica set.",
                      "3"),
                  Key.optional(
                      "arbiter",
                      new Shape.Flag(),
                      "false",
                      "Whether every third brick is an arbiter: it stores only metadata, counts for quorum, and needs little disk space.",
                      "true"),
                  LayerGrammar.mount(),
                  Key.optional(
                      "clients",
                      new Shape.ListOf(TextRule.NODE_NAME),
                      "the nodes with bricks",
                      "The nodes that mount the volume. All other clients are denied.",
                      "[web1, web2]"),
                  Key.optional(
                      "network",
                      new Shape.Text(TextRule.NETWORK_NAME),
                      "the network of the nodes' SSH addresses",
                      "The storage network, which contains the `address` of each server. A client without an address in it connects to the servers' SSH addresses.",
                      "storage"),
                  Key.optional(
                      "tls",
                      new Shape.Flag(),
                      "false",
                      "Whether servers and clients use TLS, and accept only peers that have the cluster's key.",
                      "true"),
                  LayerGrammar.options(),
                  BackupGrammar.before("the files are read, on the node that runs the backup"),
                  BackupGrammar.trialOfFiles(),
                  BackupGrammar.ofLayer())
              .elsewhere(
                  "snapshots",
                  "a snapshot of one brick would cover only part of the volume; use 'backup'"),
          new LayerPage(
              "GlusterFS volume",
              """
              A distributed file system that many nodes mount read-write at the same time. Each file is
              stored on one node or replicated to several, so the volume can be larger than any one node.""",
              List.of(
                  "Joins the brick nodes into a trusted storage pool, and creates the volume from one directory on each.",
                  "Allows access only from the declared clients.",
                  "Mounts the volume on its clients, which fall back to another server if the first is down.",
                  "Shows pending heals after a brick was offline; GlusterFS heals automatically."),
              List.of(
                  "A node count that is not a multiple of the replica count.",
                  "Containers and VMs on the volume.",
                  "An existing volume whose bricks differ from the cluster file."),
              """
              brick: { type: xfs, over: /dev/disk/by-id/virtio-brick, mount: /srv/brick }
              www:   { type: gluster, over: brick, replica: 2, mount: /srv/www }
              nginx: { type: service, over: www, unit: nginx.service, packages: [nginx] }
              """),
          GlusterGrammar::mount);

  private GlusterGrammar() {}

  /** The layers, with each GlusterFS mount preceded by its implicit volume layer. */
  static SequencedMap<LayerName, Layer> withVolumes(
      SequencedMap<LayerName, Layer> layers, SequencedMap<String, Value.Fields> said) {
    SequencedMap<LayerName, Layer> all = new LinkedHashMap<>();
    layers.forEach(
        (name, layer) -> {
          if (layer instanceof GlusterMount mount) {
            GlusterVolume volume = volume(mount, Objects.requireNonNull(said.get(name.text())));
            all.put(volume.name(), volume);
            all.put(
                name,
                new GlusterMount(
                    name,
                    new Below.OnLayer(volume.name()),
                    mount.declaredNodes(),
                    mount.mount(),
                    mount.options()));
          } else {
            all.put(name, layer);
          }
        });
    return all;
  }

  private static GlusterVolume volume(GlusterMount mount, Value.Fields said) {
    return new GlusterVolume(
        new LayerName(mount.name() + VOLUME),
        mount.over(),
        mount.name(),
        said.word("replica").map(word -> Integer.parseInt(word.text())).orElseThrow(),
        isArbitrated(said),
        said.word("tls").filter(word -> FieldValues.isTrue(word.text())).isPresent(),
        mount.declaredNodes(),
        said.word("network").map(word -> new NetworkName(word.text())));
  }

  public static boolean isArbitrated(Value.Fields said) {
    return said.word("arbiter").filter(word -> word.text().equalsIgnoreCase("true")).isPresent();
  }

  private static Layer mount(LayerName name, Below over, Value.Fields layer) {
    return new GlusterMount(
        name,
        over,
        FieldValues.texts(layer, "clients").stream().map(NodeName::new).toList(),
        FieldValues.text(layer, "mount"),
        FieldValues.texts(layer, "options"));
  }
}

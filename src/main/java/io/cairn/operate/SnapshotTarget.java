package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.OmittedUser;
import io.cairn.contract.Workload;
import io.cairn.engine.lvm.VolumeSnapshots;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.Service;
import io.cairn.graph.ThinPool;
import io.cairn.graph.TopLayer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** The objects that a snapshot of a layer is taken of. */
sealed interface SnapshotTarget {
  /** The subvolumes of the layer's Btrfs, on the node that has it mounted. */
  record Subvolumes(Layer layer) implements SnapshotTarget {}

  /**
   * LVM volumes, with all layers over them.
   *
   * @param further the further disks of a VM, on each of those nodes
   * @param resources the DRBD resources that these volumes back, lowest first
   */
  record Volumes(SequencedMap<NodeName, Layer> byNode, List<Layer> further, List<Drbd> resources)
      implements SnapshotTarget {
    public Volumes {
      byNode = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(byNode));
      further = List.copyOf(further);
      resources = List.copyOf(resources);
    }

    /** The volumes, each once. */
    Set<Layer> all() {
      Set<Layer> all = new LinkedHashSet<>(byNode.values());
      all.addAll(further);
      return all;
    }

    /** The snapshots of each volume on each of its nodes. */
    List<VolumeSnapshots> each(Context context) {
      return byNode.entrySet().stream()
          .flatMap(
              first ->
                  Stream.concat(Stream.of(first.getValue()), further.stream())
                      .map(volume -> new VolumeSnapshots(volume, first.getKey(), context)))
          .toList();
    }
  }

  /** No target: the layer cannot be snapshotted. */
  record Nothing(String why, String correction) implements SnapshotTarget {}

  /** The snapshot target of a layer. */
  static SnapshotTarget of(Layer layer, Context context) {
    SnapshotTarget target = unchecked(layer, context);
    return target instanceof Volumes volumes
            && volumes.all().stream()
                .anyMatch(volume -> !Luks.among(context.cluster().upFrom(volume)).isEmpty())
        ? new Nothing(
            layer.name()
                + " has its data on a volume below an encrypted device, which Cairn does not snapshot.",
            "Put the volume group over the luks layer, or use btrfs.")
        : target;
  }

  private static SnapshotTarget unchecked(Layer layer, Context context) {
    Cluster cluster = context.cluster();
    return switch (layer) {
      case FileSystem fileSystem ->
          fileSystem.format() == FileSystemFormat.BTRFS
              ? new Subvolumes(fileSystem)
              : below(fileSystem, context);
      case Drbd resource -> replicas(resource, cluster);
      case Volume _ ->
          VmDisks.ownerOf(layer, cluster)
              .<SnapshotTarget>map(
                  vm ->
                      new Nothing(
                          layer.name()
                              + " is a part of "
                              + vm.name()
                              + ", whose volumes are snapshotted together.",
                          "Name " + vm.name() + "."))
              .orElseGet(() -> ofVolume(layer, context));
      case VirtualMachine vm when vm.volumes().isDedicated() ->
          unchecked(VmDisks.dedicatedResource(vm, cluster).orElseThrow(), context);
      case VirtualMachine vm when !VmDisks.further(vm, cluster).isEmpty() -> allDisks(vm, context);
      case Service _ when cluster.servicesOverSeveralResources().contains(layer) ->
          new Nothing(
              layer.name()
                  + " has data on several DRBD resources, and no snapshot covers them at one point in time.",
              "Use the service's own backup tool, or snapshot each of its file systems while it cannot run.");
      case TopLayer top ->
          context
              .engines()
              .of(top, Workload.class)
              .flatMap(engine -> engine.snapshotSource(top, cluster))
              .map(kept -> kept.equals(top) ? new Subvolumes(top) : of(kept, context))
              .orElseGet(() -> nothing(top.name() + " has no data of its own to snapshot."));
      case ExistingLayer _, Partition _, Raid _, Luks _, VolumeGroup _, ThinPool _ ->
          nothing(layer.name() + " is of type " + layer.type() + ", which has no snapshots.");
    };
  }

  private static SnapshotTarget allDisks(VirtualMachine vm, Context context) {
    Cluster cluster = context.cluster();
    SnapshotTarget boot = ofVolume(cluster.lowerLayers(vm).getFirst(), context);
    if (!(boot instanceof Volumes volumes)) {
      return boot;
    }
    SequencedMap<NodeName, Layer> byNode = new LinkedHashMap<>(volumes.byNode());
    byNode.keySet().retainAll(cluster.nodesOf(vm));
    return new Volumes(byNode, VmDisks.further(vm, cluster), List.of());
  }

  private static SnapshotTarget nothing(String why) {
    return new Nothing(
        why,
        "Name a volume (lv, thin), a resource (drbd) over volumes, a file system or a container.");
  }

  private static SnapshotTarget below(FileSystem layer, Context context) {
    List<Layer> lower = context.cluster().lowerLayers(layer);
    if (!lower.isEmpty() && lower.getFirst() instanceof Volume) {
      return of(lower.getFirst(), context);
    }
    if (!lower.isEmpty()
        && lower.getFirst() instanceof Drbd resource
        && replicas(resource, context.cluster()) instanceof Volumes volumes) {
      return volumes;
    }
    return new Nothing(
        layer.name()
            + " is "
            + layer.format().word()
            + ", which has no snapshots, and is not over an LVM volume.",
        "Put it on btrfs, or over a volume (lv, thin).");
  }

  private static SnapshotTarget ofVolume(Layer volume, Context context) {
    Cluster cluster = context.cluster();
    for (Layer above : Neighbors.in(cluster).consumers(volume)) {
      if (above instanceof Drbd resource) {
        return replicas(resource, cluster);
      }
    }
    Optional<OmittedUser> omitted = OmittedUser.resourceOver(volume, context);
    if (omitted.isPresent()) {
      return new Nothing(
          omitted.get().sentence() + " by a resource that is not in the cluster file.",
          OmittedLayers.CORRECTION);
    }
    SequencedMap<NodeName, Layer> byNode = new LinkedHashMap<>();
    cluster
        .mobility(volume)
        .resource()
        .map(base -> ResourceRelocation.primaries(context, base))
        .orElseGet(() -> cluster.nodesOf(volume))
        .forEach(node -> byNode.put(node, volume));
    return byNode.isEmpty()
        ? new Nothing(
            volume.name() + " is not active on any node.",
            "See 'cairn status'; 'cairn apply' starts stopped layers.")
        : new Volumes(byNode, List.of(), List.of());
  }

  private static SnapshotTarget replicas(Drbd resource, Cluster cluster) {
    if (resource.metadata().isPresent()) {
      return new Nothing(
          resource.name()
              + " has external metadata, which a snapshot of its backing volumes would lack.",
          "Use a backup, or snapshot a btrfs or a volume over the resource.");
    }
    List<Drbd> resources = together(resource, cluster);
    Map<NodeName, Layer> byNode = new LinkedHashMap<>();
    for (Drbd one : resources) {
      for (NodeName node : cluster.nodesOf(one)) {
        Optional<Layer> below = layerBelow(one, node, cluster);
        if (below.filter(Volume.class::isInstance).isPresent()) {
          byNode.put(node, below.get());
        } else if (below.filter(Drbd.class::isInstance).isEmpty()) {
          return new Nothing(
              "%s is backed by %s on %s, which has no snapshots."
                  .formatted(one.name(), cluster.below(one, node).text(), node),
              "A snapshot of a DRBD resource is a snapshot of its backing volumes (lv, thin).");
        }
      }
    }
    SequencedMap<NodeName, Layer> ordered = new LinkedHashMap<>();
    cluster.nodes().keySet().stream()
        .filter(byNode::containsKey)
        .forEach(node -> ordered.put(node, byNode.get(node)));
    return new Volumes(ordered, List.of(), resources);
  }

  private static Optional<Layer> layerBelow(Drbd resource, NodeName node, Cluster cluster) {
    return switch (cluster.below(resource, node)) {
      case Below.OnLayer(LayerName name) -> Optional.of(cluster.layer(name));
      case Below.OnDisk _ -> Optional.empty();
    };
  }

  /** The resource, the resources below it, and the resources over those. */
  private static List<Drbd> together(Drbd resource, Cluster cluster) {
    Set<Layer> all = new LinkedHashSet<>();
    for (Layer lower : cluster.downFrom(resource)) {
      if (lower instanceof Drbd) {
        all.addAll(cluster.upFrom(lower));
      }
    }
    return cluster.bottomUp().stream()
        .filter(all::contains)
        .filter(Drbd.class::isInstance)
        .map(Drbd.class::cast)
        .toList();
  }
}

package io.cairn.view.explain;

import io.cairn.contract.Engines;
import io.cairn.contract.LayerGuide.Use;
import io.cairn.contract.Workload;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Application;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Export;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.Timer;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.Volume;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that are useful for a layer. */
record LayerCommands(Layer layer, Cluster cluster, Engines engines) {
  /** The Cairn commands. */
  List<Use> ofCairn() {
    String name = layer.name().text();
    List<Use> uses = new ArrayList<>();
    uses.add(
        new Use("cairn status --target " + name, "shows its state and that of the layers below"));
    uses.add(
        new Use(
            "cairn plan --target " + name + " --commands",
            "shows the exact commands that apply would run"));
    uses.add(new Use("cairn runbook --target " + name, "writes those commands as a runbook"));
    cluster
        .mobility(layer)
        .resource()
        .filter(base -> !cluster.isSingle(base))
        .ifPresent(base -> uses.addAll(moving(base)));
    if (layer instanceof Vip && cluster.isWithoutStorage(layer)) {
      uses.add(new Use("cairn move " + name + " NODE", "moves the address to that node"));
    }
    keptBy(layer).ifPresent(kept -> uses.add(snapshot(kept)));
    copied().ifPresent(to -> uses.add(new Use("cairn clone " + name + " NAME", to)));
    uses.add(
        new Use(
            "cairn destroy " + name + " --destroy " + name,
            layer.isExisting()
                ? "removes Cairn's layers over it, and leaves " + name + " unchanged"
                : layer instanceof Application
                        || layer instanceof Export
                        || layer instanceof Vip
                        || layer instanceof Timer
                    ? "removes it and all layers over it, and keeps the data below"
                    : "removes it, its data and all layers over it"));
    return uses;
  }

  /** The description of a clone; empty if the layer cannot be cloned. */
  private Optional<String> copied() {
    Optional<Layer> below = cluster.lowerLayers(layer).stream().findFirst();
    if (layer instanceof TopLayer
        && engines
            .of(layer, Workload.class)
            .flatMap(engine -> engine.snapshotSource(layer, cluster))
            .filter(layer::equals)
            .isPresent()) {
      return Optional.of("clones it to a new container");
    }
    boolean isOnThinVolume = below.filter(ThinVolume.class::isInstance).isPresent();
    return layer instanceof FileSystem && !isBtrfs(layer) && isOnThinVolume
        ? Optional.of("clones it, with its contents, to a new file system")
        : Optional.empty();
  }

  private static boolean isBtrfs(Layer layer) {
    return layer instanceof FileSystem fileSystem && fileSystem.format() == FileSystemFormat.BTRFS;
  }

  private Use snapshot(Layer kept) {
    String more = kept.equals(layer) ? "" : ", with all layers over " + kept.name();
    return new Use("cairn snapshot create " + kept.name() + " NAME", "takes a snapshot" + more);
  }

  /** The layer to snapshot; empty if no layer below supports snapshots. */
  private Optional<Layer> keptBy(Layer kept) {
    if (!Luks.among(cluster.upFrom(kept)).isEmpty()) {
      return Optional.empty();
    }
    return switch (kept) {
      case FileSystem _ ->
          isBtrfs(kept)
              ? Optional.of(kept)
              : cluster.lowerLayers(kept).stream()
                  .findFirst()
                  .flatMap(this::keptBy)
                  .map(of -> of instanceof Drbd ? of : kept);
      case Volume _ ->
          VmDisks.ownerOf(kept, cluster).isEmpty()
                  && Neighbors.in(cluster).consumers(kept).stream()
                      .filter(Drbd.class::isInstance)
                      .allMatch(above -> isOnVolumes((Drbd) above))
              ? Optional.of(kept)
              : Optional.empty();
      case Drbd resource -> isOnVolumes(resource) ? Optional.of(resource) : Optional.empty();
      case VirtualMachine vm when vm.volumes().isDedicated() ->
          VmDisks.dedicatedResource(vm, cluster).flatMap(this::keptBy);
      case VirtualMachine _ when !VmDisks.further(kept, cluster).isEmpty() -> Optional.of(kept);
      case TopLayer _ ->
          engines
              .of(kept, Workload.class)
              .flatMap(engine -> engine.snapshotSource(kept, cluster))
              .flatMap(below -> below.equals(kept) ? Optional.of(kept) : keptBy(below));
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _ -> Optional.empty();
    };
  }

  /** All replicas are restored together, so each must be on a logical volume. */
  private boolean isOnVolumes(Drbd resource) {
    return cluster.downFrom(resource).stream()
        .filter(Drbd.class::isInstance)
        .flatMap(lower -> cluster.upFrom(lower).stream())
        .filter(Drbd.class::isInstance)
        .allMatch(
            one ->
                cluster.nodesOf(one).stream()
                    .allMatch(node -> isVolumeOrReplica(cluster.below(one, node))));
  }

  private boolean isVolumeOrReplica(Below.Backing ground) {
    return ground instanceof Below.OnLayer(var name)
        && (cluster.layer(name) instanceof Volume || cluster.layer(name) instanceof Drbd);
  }

  private List<Use> moving(Drbd base) {
    List<Use> uses = new ArrayList<>();
    if (!base.isShared()) {
      uses.add(
          new Use(
              "cairn move " + layer.name() + " NODE",
              "switches over to that node, with all layers over " + base.name()));
      uses.add(
          new Use(
              "cairn failover " + layer.name() + " NODE",
              "takes over when the other node has failed"));
    }
    if (layer.equals(base)) {
      uses.add(new Use("cairn verify " + base.name(), "compares the replicas block by block"));
      uses.add(new Use("cairn resolve " + base.name() + " --keep NODE", "resolves a split brain"));
    }
    return uses;
  }

  /** The engine's read-only commands, to run on a node. */
  List<Use> ofEngine() {
    List<Use> uses = new ArrayList<>(engines.of(layer).guide(layer, cluster).looking());
    Units.active(layer, cluster)
        .ifPresent(
            unit -> {
              String quoted = Shell.join(List.of(unit));
              uses.add(
                  new Use("systemctl status " + quoted, "shows the state of its systemd unit"));
              uses.add(new Use("journalctl --unit=" + quoted, "shows the unit's log"));
            });
    return uses;
  }
}

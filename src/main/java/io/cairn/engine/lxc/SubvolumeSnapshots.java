package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.graph.Application;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Export;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Lxc;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.Timer;
import io.cairn.graph.TopLayer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.List;
import java.util.Optional;

/**
 * Snapshots of containers and of Btrfs layers, and clones of containers: their listing, and the
 * steps that change them.
 *
 * <p>A container's snapshot is a read-only snapshot of its root file system. A Btrfs layer's is a
 * set: one of the file system itself and one of each container on it, taken while all of them are
 * frozen. Neither is a backup: it is on the same disk.
 */
public final class SubvolumeSnapshots {
  private final Context context;

  /** Snapshots as one survey shows them. */
  public SubvolumeSnapshots(Context context) {
    this.context = context;
  }

  /** The answer to a request. */
  public sealed interface Answer {
    /** The steps that fulfil the request; their conditions order them. */
    record Steps(List<Step> steps) implements Answer {
      public Steps {
        steps = List.copyOf(steps);
      }
    }

    /** A refusal. */
    record Refused(String why, String correction) implements Answer {}
  }

  /** The layer's snapshots on every node that reports any, oldest first. */
  public List<Snapshot> of(Layer layer) {
    return carrier(layer).stream()
        .flatMap(
            below ->
                context.cluster().nodesOf(below).stream()
                    .flatMap(
                        node ->
                            context.facts(node).stream()
                                .flatMap(
                                    facts ->
                                        SnapshotFacts.of(layer.name(), below, node, facts)
                                            .stream())))
        .toList();
  }

  /** Takes a snapshot. */
  public Answer create(Layer layer, SnapshotName name) {
    return on(
        layer,
        node ->
            exists(layer, name)
                ? new Answer.Refused(
                    layer.name() + " has a snapshot " + name + " already.",
                    "Choose another name, or delete the existing snapshot first.")
                : new Answer.Steps(List.of(kept(layer, node).create(name))));
  }

  /**
   * Rolls back to a snapshot. The current state is kept as a snapshot {@code before-restore-...};
   * running containers are stopped before and started after.
   */
  public Answer restore(Layer layer, SnapshotName name) {
    Optional<Layer> running =
        context.cluster().upFrom(layer).stream()
            .filter(
                above ->
                    above instanceof Application
                        || above instanceof Timer
                        || above instanceof Export
                        || above instanceof VirtualMachine
                        || above instanceof GlusterVolume)
            .findFirst();
    if (running.isPresent()) {
      return new Answer.Refused(
          running.get().name() + " stores its data there, and a restore does not stop it.",
          "Copy the files that you need from the snapshot, which is under .cairn/snapshots on that file system.");
    }
    Optional<String> omitted = OmittedLayers.obstacle(context.cluster().upFrom(layer), context);
    if (omitted.isPresent()) {
      return new Answer.Refused(omitted.get(), OmittedLayers.CORRECTION);
    }
    return on(
        layer,
        node ->
            exists(layer, name)
                ? new Answer.Steps(kept(layer, node).restore(name))
                : unknown(layer, name));
  }

  /** Deletes a snapshot, never its origin. */
  public Answer delete(Layer layer, SnapshotName name) {
    return on(
        layer,
        node ->
            exists(layer, name)
                ? new Answer.Steps(List.of(kept(layer, node).delete(name)))
                : unknown(layer, name));
  }

  /**
   * Copies a container, running or not, to a new one that is not started. The user then declares
   * the clone in the cluster file, and {@code apply} does the rest.
   *
   * @param from the snapshot to copy; empty for the current state
   */
  public Answer clone(ContainerClone wanted, Optional<SnapshotName> from) {
    Lxc origin = wanted.origin();
    return on(
        origin,
        node ->
            from.filter(name -> !exists(origin, name))
                .map(name -> unknown(origin, name))
                .orElseGet(
                    () ->
                        new Answer.Steps(
                            List.of(
                                new ContainerSnapshot(origin, node, context)
                                    .cloneTo(wanted.copy(), from)))));
  }

  private boolean exists(Layer layer, SnapshotName name) {
    return of(layer).stream().anyMatch(snapshot -> snapshot.name().equals(name));
  }

  private Answer unknown(Layer layer, SnapshotName name) {
    List<Snapshot> known = of(layer);
    return new Answer.Refused(
        layer.name() + " has no snapshot " + name + ".",
        known.isEmpty()
            ? "It has no snapshots. Create one with: cairn snapshot create "
                + layer.name()
                + " "
                + name
            : "Its snapshots: "
                + String.join(", ", known.stream().map(s -> s.name().text()).toList()));
  }

  private interface OnNode {
    Answer at(NodeName node);
  }

  private Answer on(Layer layer, OnNode work) {
    Optional<FileSystem> below = carrier(layer);
    if (below.isEmpty()) {
      return new Answer.Refused(
          layer.name() + " is of type " + layer.type() + ", which does not support snapshots.",
          "Name a container, or the btrfs layer that backs it.");
    }
    if (below.get().format() != FileSystemFormat.BTRFS) {
      return new Answer.Refused(
          below.get().name()
              + " is "
              + below.get().format().word()
              + ", which does not support snapshots.",
          "Snapshots and clones need a file system of type btrfs.");
    }
    List<NodeName> nodes =
        context.cluster().nodesOf(below.get()).stream()
            .filter(n -> isMounted(below.get(), n))
            .toList();
    if (nodes.size() != 1) {
      return new Answer.Refused(
          below.get().name() + " is mounted on " + (nodes.isEmpty() ? "no node." : nodes + "."),
          "It must be mounted on exactly one node; see: cairn status");
    }
    return work.at(nodes.getFirst());
  }

  private boolean isMounted(FileSystem below, NodeName node) {
    ContainerPaths place = new ContainerPaths(below.name(), below);
    return context.facts(node).filter(facts -> place.isMounted(facts, node, context)).isPresent();
  }

  private Optional<FileSystem> carrier(Layer layer) {
    return switch (layer) {
      case FileSystem fileSystem -> Optional.of(fileSystem);
      case Lxc container -> Optional.of(ContainerPaths.of(container, context.cluster()).below());
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, Drbd _, TopLayer _ ->
          Optional.empty();
    };
  }

  /** The snapshot source of a layer that has a {@link #carrier}. */
  private SnapshotSource kept(Layer layer, NodeName node) {
    return layer instanceof Lxc container
        ? new ContainerSnapshot(container, node, context)
        : new SnapshotSet(carrier(layer).orElseThrow(), node, context);
  }
}

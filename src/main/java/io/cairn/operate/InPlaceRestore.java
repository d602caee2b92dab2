package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.StoredBackup;
import io.cairn.contract.step.Step;
import io.cairn.engine.backup.BackupOperations;
import io.cairn.engine.machine.DiskListRules;
import io.cairn.graph.Export;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Vip;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The in-place restore of layers from a backup. Files are fetched while everything runs; only the
 * final swap needs downtime.
 */
public final class InPlaceRestore {
  private final Context context;
  private final Supplier<List<StoredBackup>> backups;
  private final Optional<LayerName> origin;
  private final List<Step> fetches = new ArrayList<>();
  private final List<Step> changes = new ArrayList<>();
  private final SequencedSet<Use> uses = new LinkedHashSet<>();

  private InPlaceRestore(
      Context context, Supplier<List<StoredBackup>> backups, Optional<LayerName> origin) {
    this.origin = origin;
    this.backups = backups;
    this.context = context;
  }

  private record Use(Layer layer, NodeName node) {}

  /** The result of planning a request. */
  public sealed interface Feasibility {
    /**
     * A feasible restore.
     *
     * @param fetch the download, which can take hours but interrupts nothing
     * @param change the swap, which stops services
     */
    record Possible(Plan fetch, Plan change) implements Feasibility {
      /** Both plans combined, for display. */
      public Plan whole() {
        return fetch.then(change);
      }

      /** The reason why the swap must not run any more, given a plan from after the download. */
      public Optional<String> obstacle(Feasibility later) {
        return switch (later) {
          case Refused(var why) -> Optional.of(why);
          case Possible possible ->
              ids(possible.change).equals(ids(change))
                  ? Optional.empty()
                  : Optional.of(
                      "A layer has moved, started or stopped during the download. Run the command again.");
        };
      }

      private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(Step::id).toList();
      }
    }

    /** A refused request. */
    record Refused(String why) implements Feasibility {}
  }

  /**
   * Restores one layer: one with its own backup, or a container or VM in a file system that has
   * one. The latest backup of a VM includes those of its further disks.
   *
   * @param id the backup's id, or {@code latest}
   * @param backups the repository's backups; queried only if they determine the node
   */
  public static Feasibility of(
      Layer layer, String id, Context context, Supplier<List<StoredBackup>> backups) {
    return new InPlaceRestore(context, backups, Optional.empty())
        .plan(
            id.equals("latest")
                ? BackupOperations.withDisks(layer, context.cluster())
                : List.of(layer),
            id)
        .orElseGet(() -> refused(layer));
  }

  /** Overwrites a VM with the backup of another one, which need not be in the file any more. */
  public static Feasibility asCopy(Layer layer, LayerName origin, String id, Context context) {
    if (!(layer instanceof VirtualMachine vm)
        || !BackupOperations.isOne(vm, context.cluster())
        || (!vm.volumes().isDedicated() && !VmDisks.further(vm, context.cluster()).isEmpty())) {
      return new Feasibility.Refused(
          "--from needs a VM with 'storage', or with one volume or DRBD resource as its disk.");
    }
    return new InPlaceRestore(context, List::of, Optional.of(origin))
        .plan(List.of(vm), id)
        .orElseThrow();
  }

  /** Restores everything, as on rebuilt servers, and takes a new backup at once. */
  public static Feasibility ofAll(List<Layer> layers, Context context) {
    return new InPlaceRestore(context, List::of, Optional.empty())
        .plan(layers, "latest")
        .map(
            feasibility ->
                feasibility instanceof Feasibility.Possible(var fetch, var change)
                    ? new Feasibility.Possible(
                        fetch, change.then(Plan.of(BackupOperations.run(layers, context))))
                    : feasibility)
        .orElseThrow();
  }

  private static Feasibility refused(Layer layer) {
    return new Feasibility.Refused(
        "%s is of type %s, which has no backup of its own. Name the layer that holds the data."
            .formatted(layer.name(), layer.type()));
  }

  private Optional<Feasibility> plan(List<Layer> layers, String id) {
    for (Layer layer : layers) {
      Optional<String> refusal =
          layer instanceof VirtualMachine vm
              ? new DiskListRules(vm, context).refusalToOverwrite()
              : Optional.empty();
      refusal =
          refusal.or(
              () ->
                  OmittedLayers.obstacle(context.cluster().upFrom(layer), context)
                      .map(why -> why + " " + OmittedLayers.CORRECTION));
      if (refusal.isPresent()) {
        return refusal.map(Feasibility.Refused::new);
      }
      List<NodeName> nodes = nodes(layer, id);
      if (nodes.isEmpty()) {
        return Optional.of(new Feasibility.Refused(layer.name() + " is not active on any node."));
      }
      for (NodeName node : nodes) {
        if (!BackupOperations.isPrepared(node, context)) {
          return Optional.of(
              new Feasibility.Refused(
                  node
                      + " does not answer, or is not set up for restores by this version: run 'cairn apply' first."));
        }
        if (!add(layer, node, id)) {
          return Optional.empty();
        }
      }
    }
    return uses.stream()
        .filter(use -> context.facts(use.node()).isEmpty())
        .findFirst()
        .map(InPlaceRestore::silent)
        .or(this::hasClients)
        .or(() -> Optional.of(new Feasibility.Possible(Plan.of(fetches), change())));
  }

  private Optional<Feasibility> hasClients() {
    return uses.stream()
        .flatMap(use -> clientsOf(use.layer()).stream())
        .findFirst()
        .map(Feasibility.Refused::new);
  }

  private Optional<String> clientsOf(Layer layer) {
    return context
        .restoreObstacle(layer)
        .map(why -> why + " Unmount the disk on the initiator, and log out.")
        .or(() -> context.swapObstacle(layer));
  }

  /**
   * The nodes to restore on. If each has its own data, one node's backup never replaces another's.
   */
  private List<NodeName> nodes(Layer layer, String id) {
    List<NodeName> active = BackupOperations.activeOn(layer, context);
    if (active.size() < 2 || id.equals("latest")) {
      return active;
    }
    return backups.get().stream()
        .filter(backup -> id.startsWith(backup.id()))
        .flatMap(backup -> backup.node().stream())
        .flatMap(name -> active.stream().filter(node -> node.text().equals(name)))
        .findFirst()
        .map(List::of)
        .orElse(active);
  }

  private boolean add(Layer layer, NodeName node, String id) {
    if (BackupOperations.hasFiles(layer)) {
      replace(layer, node, id, Optional.empty());
      uses.addAll(usesOfFiles(layer, node));
      return true;
    }
    Optional<String> path = context.files(layer);
    if (path.isPresent()
        && context.cluster().lowerLayers(layer).getFirst() instanceof FileSystem files) {
      replace(files, node, id, path);
      uses.add(new Use(layer, node));
      return true;
    }
    if (BackupOperations.isOne(layer, context.cluster())) {
      fetches.add(BackupOperations.find(layer, node, id, origin.orElse(layer.name()), context));
      changes.add(BackupOperations.write(layer, node, id, origin.orElse(layer.name()), context));
      if (layer instanceof VirtualMachine) {
        uses.add(new Use(layer, node));
      }
      VmDisks.userOf(layer, context.cluster())
          .filter(context.cluster().bottomUpOn(node)::contains)
          .ifPresent(vm -> uses.add(new Use(vm, node)));
      Neighbors.in(context.cluster()).consumers(layer).stream()
          .filter(Export.class::isInstance)
          .flatMap(target -> context.cluster().upFrom(target).stream())
          .forEach(upper -> uses.add(new Use(upper, node)));
      return true;
    }
    return false;
  }

  /** A shared file system is used on several nodes; keepalived manages its floating IPs. */
  private List<Use> usesOfFiles(Layer files, NodeName node) {
    Stream<Layer> over =
        context.cluster().upFrom(files).stream().filter(upper -> !upper.equals(files));
    if (!context.cluster().isShared(files)) {
      return over.map(upper -> new Use(upper, node)).toList();
    }
    return over.filter(upper -> !(upper instanceof Vip))
        .flatMap(
            upper ->
                BackupOperations.users(upper, context).stream().map(user -> new Use(upper, user)))
        .toList();
  }

  private static Feasibility silent(Use use) {
    return new Feasibility.Refused(
        "%s does not answer, so %s cannot be stopped there. To restore into a new directory: --to."
            .formatted(use.node(), use.layer().name()));
  }

  private void replace(Layer files, NodeName node, String id, Optional<String> path) {
    fetches.add(BackupOperations.fetch(files, node, id, path));
    changes.add(BackupOperations.putBack(files, node, path));
  }

  private Plan change() {
    List<Layer> order = context.cluster().bottomUp();
    List<Use> bottomUp =
        order.stream()
            .flatMap(layer -> uses.stream().filter(use -> use.layer().equals(layer)))
            .toList();
    List<Step> stops = new ArrayList<>();
    for (Use use : bottomUp.reversed()) {
      stops.addAll(context.stop(use.layer(), use.node()));
    }
    List<Step> starts = new ArrayList<>();
    for (Use use : bottomUp) {
      starts.addAll(context.start(use.layer(), use.node()));
    }
    return Plan.of(stops).then(Plan.of(changes)).then(Plan.of(starts));
  }
}

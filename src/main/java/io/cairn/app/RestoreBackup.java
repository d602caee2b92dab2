package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.contract.StoredBackup;
import io.cairn.engine.backup.BackupOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.InPlaceRestore;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * {@code cairn backup restore}: into a new directory, or in place.
 *
 * @param id a restic snapshot ID, or {@code latest}
 */
public record RestoreBackup(Invocation invocation, String id) {
  public RestoreBackup {
    if (!id.matches("latest|[0-9a-f]{8,64}")) {
      throw new UserException("--id takes one of 'cairn backup list'.");
    }
  }

  /** Restores the layer, or one path of it, into a new directory on its active node. */
  public Result toDirectory(String name, Optional<String> path, String directory) {
    if (!directory.matches("(/[^/]+)+")) {
      throw new UserException("--to takes the absolute path of a directory, as in /srv/back.");
    }
    try (Session session = invocation.changing("cairn backup restore " + name)) {
      Layer layer = BackupRepository.of(session).layer(name);
      warnOfFurtherDisks(layer, session);
      NodeName node =
          BackupOperations.activeOn(layer, session.survey()).stream()
              .findFirst()
              .orElseThrow(() -> new UserException(name + " is not active on any node."));
      return session.run(
          Plan.of(List.of(BackupOperations.restore(layer, node, id, path, directory))), "Done.");
    }
  }

  /** Restores in place. If a disk is overwritten, {@code destroy} must name the layer. */
  public Result inPlace(String name, List<String> destroy) {
    try (Session session = invocation.changing("cairn backup restore " + name)) {
      PartialRestore.refuse(session.layer(name), session.cluster());
      BackupRepository repository = BackupRepository.of(session);
      if (id.equals("latest")) {
        showLatestOfDisks(session.layer(name), repository);
      } else {
        warnOfFurtherDisks(session.layer(name), session);
      }
      return run(
          context -> InPlaceRestore.of(session.layer(name), id, context, repository::backups),
          new Approval.Named(name, invocation.yes(), destroy),
          session);
    }
  }

  /** Overwrites the VM of that name with a backup of another VM. */
  public Result asCopy(String name, String origin, List<String> destroy) {
    if (!LayerName.isValid(origin)) {
      throw new UserException("--from takes the name of a layer in 'cairn backup list'.");
    }
    try (Session session = invocation.changing("cairn backup restore " + name)) {
      Layer vm = BackupRepository.of(session).layer(name);
      return run(
          context -> InPlaceRestore.asCopy(vm, new LayerName(origin), id, context),
          new Approval.Named(name, invocation.yes(), destroy),
          session);
    }
  }

  /** Restores the latest backup of every layer; the consent is the cluster's name. */
  public Result all(List<String> destroy) {
    if (!id.equals("latest")) {
      throw new UserException(
          "--id names the backup of one layer, and --all takes the last one of each. For an older one:\n"
              + "  cairn backup restore LAYER --in-place --id "
              + id);
    }
    try (Session session = invocation.changing("cairn backup restore --all")) {
      List<Layer> layers = BackupRepository.of(session).layers();
      return run(
          context -> InPlaceRestore.ofAll(layers, context),
          new Approval.Named(session.cluster().name().text(), invocation.yes(), destroy),
          session);
    }
  }

  /** The latest backups of a VM's disks may be days apart. */
  private static void showLatestOfDisks(Layer vm, BackupRepository repository) {
    Session session = repository.session();
    List<Layer> further = separateDisks(vm, session.cluster());
    if (further.isEmpty()) {
      return;
    }
    List<Layer> restored = BackupOperations.withDisks(vm, session.cluster());
    List<StoredBackup> backups = repository.backups();
    for (Layer disk : restored) {
      backups.reversed().stream()
          .filter(backup -> backup.layer().equals(disk.name()) && backup.isComplete())
          .findFirst()
          .ifPresent(
              backup ->
                  session.say(
                      "The latest backup of %s is of %s.".formatted(disk.name(), backup.begun())));
    }
    further.stream()
        .filter(disk -> !restored.contains(disk))
        .forEach(
            disk ->
                session
                    .reporter()
                    .warn(disk.name() + " is not backed up, and keeps its present data."));
  }

  /** The further disks that the VM's own backup lacks. */
  private static List<Layer> separateDisks(Layer vm, Cluster cluster) {
    return VmDisks.dedicatedResource(vm, cluster).isPresent()
        ? List.of()
        : VmDisks.further(vm, cluster);
  }

  private static void warnOfFurtherDisks(Layer layer, Session session) {
    for (Layer disk : separateDisks(layer, session.cluster())) {
      session
          .reporter()
          .warn(
              "this restores only the boot disk of %s. Its disk %s is restored under its own name."
                  .formatted(layer.name(), disk.name()));
    }
  }

  private static Result run(
      Function<Context, InPlaceRestore.Feasibility> planning, Approval approval, Session session) {
    return switch (planning.apply(session.survey())) {
      case InPlaceRestore.Feasibility.Refused(var why) ->
          throw new UserException(why + " Nothing was changed.");
      case InPlaceRestore.Feasibility.Possible possible -> {
        session.require(approval, possible.whole());
        if (!session.run(possible.fetch())) {
          yield Result.FAILED;
        }
        // the download can take hours, in which a client connects or a layer fails over
        Optional<String> obstacle = possible.obstacle(planning.apply(session.survey()));
        if (obstacle.isPresent()) {
          throw new UserException(
              obstacle.get()
                  + " The backup was not put in place. Downloaded files stay in .cairn/restore on"
                  + " their file system until the next restore, and you can delete them.");
        }
        yield session.run(possible.change(), "Done.");
      }
    };
  }
}

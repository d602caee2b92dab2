package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.ApplyOutcomes;
import io.cairn.app.session.Approval;
import io.cairn.app.session.InteractiveApprover;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.operate.Apply;
import io.cairn.operate.Refusal;
import io.cairn.operate.Snapshots;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** {@code cairn snapshot}: creates, lists, restores and deletes snapshots. */
public record ManageSnapshots(Invocation invocation, boolean isDryRun) {
  /** Creates a snapshot; {@code space} is a thick one's initial size, by default its origin's. */
  public Result create(String layer, String name, Optional<String> space) {
    SnapshotCowSize size =
        space
            .<SnapshotCowSize>map(text -> new SnapshotCowSize.Growing(ResizeLayer.parse(text, "")))
            .orElseGet(SnapshotCowSize.Whole::new);
    return change(
        "snapshot",
        layer,
        new Approval.NotNeeded(),
        (all, of) -> warned(all.cluster(), of, all.create(of, snapshotName(name), size)));
  }

  /** The snapshots of that layer, or of all layers. */
  public List<Snapshot> list(Optional<String> layer) {
    try (Session session = invocation.reading()) {
      Snapshots snapshots = new Snapshots(session.survey());
      return layer.map(session::layer).map(snapshots::of).orElseGet(snapshots::all);
    }
  }

  /** Restores a snapshot. If that loses the current data, {@code destroy} must name the layer. */
  public Result restore(String layer, String name, List<String> destroy) {
    return change(
        "snapshot restore",
        layer,
        new Approval.Named(layer, invocation.yes(), destroy),
        (all, of) -> {
          PartialRestore.refuse(of, all.cluster());
          return all.restore(of, snapshotName(name));
        });
  }

  public Result delete(String layer, String name) {
    return change(
        "snapshot delete",
        layer,
        new Approval.Asked(invocation.yes()),
        (all, of) -> all.delete(of, snapshotName(name)));
  }

  private Snapshots.Answer warned(Cluster cluster, Layer layer, Snapshots.Answer answer) {
    if (answer instanceof Snapshots.Answer.Possible) {
      for (Layer service : cluster.servicesPartlyOver(layer)) {
        invocation
            .reporter()
            .warn(
                "%s has data on several DRBD resources, and this snapshot covers only %s. It does not fit a snapshot of the others if %1$s runs in between."
                    .formatted(service.name(), layer.name()));
      }
    }
    return answer;
  }

  static SnapshotName snapshotName(String text) {
    if (!SnapshotName.isValid(text)) {
      throw new UserException(
          "'" + text + "' is not a snapshot's name: " + SnapshotName.RULE + ".");
    }
    return new SnapshotName(text);
  }

  /** Plans the request for that layer, and runs the plan once it is approved. */
  Result change(
      String verb,
      String name,
      Approval approval,
      BiFunction<Snapshots, Layer, Snapshots.Answer> request) {
    try (Session session = invocation.open("cairn " + verb + " " + name, isDryRun)) {
      Layer layer = session.layer(name);
      return switch (request.apply(new Snapshots(session.survey()), layer)) {
        case Refusal(var why, var correction) -> throw UserException.refused(why, correction);
        case Snapshots.Answer.Possible possible when isDryRun -> show(session, possible);
        case Snapshots.Answer.Possible possible -> {
          session.require(approval, possible.plan());
          yield run(session, possible);
        }
      };
    }
  }

  private static Result show(Session session, Snapshots.Answer.Possible possible) {
    session.show(possible.plan());
    if (possible.rest().isPresent()) {
      session.say("Afterwards an apply starts the layers that this stops.");
      return Result.ATTENTION;
    }
    return Result.ofPending(possible.plan());
  }

  private static Result run(Session session, Snapshots.Answer.Possible possible) {
    if (!session.isComplete(Snapshots.run(session.connection(), possible))) {
      return Result.FAILED;
    }
    if (possible.rest().isPresent()) {
      // starting the layers that the approved plan has stopped is approved with that plan
      Apply.Approver approver = new InteractiveApprover(session).after(_ -> true);
      return ApplyOutcomes.report(
          Apply.run(
              session.connection(), session.survey().restoring(), possible.rest().get(), approver),
          session);
    }
    session.say("Done.");
    return Result.DONE;
  }
}

package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.engine.compose.UpdateSnapshot;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinVolume;

/** The snapshots before updates. A thick one would slow every write until somebody deletes it. */
public final class UpdateSnapshots {
  private static final String PREFIX = "before-update-";

  private UpdateSnapshots() {}

  public static UpdateSnapshot of(Layer storage, Context context) {
    if (!(SnapshotTarget.of(storage, context) instanceof SnapshotTarget.Volumes volumes)
        || !volumes.all().stream().allMatch(ThinVolume.class::isInstance)) {
      return new UpdateSnapshot.Omitted(storage.name() + " is not ext4 or XFS over thin volumes.");
    }
    Snapshots snapshots = new Snapshots(context);
    int last =
        snapshots.of(storage).stream()
            .map(snapshot -> snapshot.name().text())
            .filter(name -> name.matches(PREFIX + "[0-9]{1,9}"))
            .mapToInt(name -> Integer.parseInt(name.substring(PREFIX.length())))
            .max()
            .orElse(0);
    SnapshotName name = new SnapshotName(PREFIX + (last + 1));
    return switch (snapshots.create(storage, name, new SnapshotCowSize.Whole())) {
      case Snapshots.Answer.Possible possible ->
          new UpdateSnapshot.Taken(name, possible.plan().steps());
      case Refusal refusal -> new UpdateSnapshot.Omitted(refusal.why());
    };
  }
}
